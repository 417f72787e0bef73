package com.jitrace.app.governance.tier;

import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainRules;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.chain.entry.Revoke;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Revokes all authorisations of some parties that the signed-in organisation can revoke. */
@ApplicationScoped
class Revocations {
    private final UnitOfWork unitOfWork;
    private final Organisations organisations;
    private final ReadModel model;
    private final Outbox outbox;
    private final ChainRules rules;

    @Inject
    Revocations(UnitOfWork unitOfWork, Organisations organisations, ReadModel model, Outbox outbox, ChainRules rules) {
        this.unitOfWork = unitOfWork;
        this.organisations = organisations;
        this.model = model;
        this.outbox = outbox;
        this.rules = rules;
    }

    /** The organisation's own party, if it is a brand. */
    Optional<String> brandParty() {
        OrganisationId self = unitOfWork.user().organisation();
        return organisations.findParty(self, self).map(Party::id);
    }

    /** Returns the rows of the outbox: one for each authorisation, so that one that has just ended holds up no other. */
    List<Long> revoke(Set<String> parties) {
        SignedIn who = unitOfWork.user();
        Set<String> own = organisations.parties(who.organisation()).stream()
                .map(Party::id)
                .collect(Collectors.toSet());
        Optional<String> brand = brandParty().filter(party -> rules.haveBrandPowers());
        return unitOfWork.inOwnDatabase(session -> {
            List<CertifiedAuthorisation> lasting = model.authorisations(session).stream()
                    .filter(auth -> parties.contains(auth.toParty())
                            && auth.lasts(unitOfWork.now())
                            && (brand.isPresent() || own.contains(auth.byParty())))
                    .toList();
            Set<String> ids = lasting.stream().map(CertifiedAuthorisation::id).collect(Collectors.toSet());
            return lasting.stream()
                    .filter(auth -> !ids.contains(auth.parent()))
                    .map(auth -> outbox.add(
                            session,
                            who.organisation(),
                            brand.orElse(auth.byParty()),
                            "revoke",
                            who,
                            List.of(new Revoke(auth.id()))))
                    .toList();
        });
    }
}
