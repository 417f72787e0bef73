package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.territory.TerritoryService;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.key.PartyKey;
import com.jitrace.app.organisation.partner.WorkshopAdmitted;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.document.Commitments;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.CertifiedOwnKey;
import com.jitrace.chain.entry.Admit;
import com.jitrace.chain.entry.Authorise;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Base64;
import java.util.List;

/** Writes the entries that admit a partner and authorise it, as one decision unless the authorisation must wait for the brand's own key. */
@ApplicationScoped
class AdmissionEntries {
    /** @param submission the row in the patron's outbox */
    record Written(String party, long submission) {}

    private final UnitOfWork unitOfWork;
    private final Keyring keyring;
    private final Commitments commitments;
    private final Outbox outbox;
    private final Events events;
    private final TerritoryService territories;

    @Inject
    AdmissionEntries(
            UnitOfWork unitOfWork,
            Keyring keyring,
            Commitments commitments,
            Outbox outbox,
            Events events,
            TerritoryService territories) {
        this.territories = territories;
        this.events = events;
        this.unitOfWork = unitOfWork;
        this.keyring = keyring;
        this.commitments = commitments;
        this.outbox = outbox;
    }

    /** @param name for the brand's directory */
    Written write(Patron patron, Organisation partner, String name, PartnerForm form) {
        SignedIn who = unitOfWork.user();
        CanonicalJson named = CanonicalJson.EMPTY
                .with("name", name)
                .with("reference", partner.id().value());
        String party = unitOfWork.newId();
        PartyKey key = unitOfWork.inDatabaseOf(
                partner.id(),
                session -> keyring.partyKey(
                        session, partner.id(), party, patron.party().tenant()));
        Authorise authorisation = patron.authorisation(unitOfWork.newId(), party, form, unitOfWork.now());
        territories.narrow(patron.party().tenant(), authorisation, patron.areas(form));
        return unitOfWork.inOwnDatabase(session -> {
            if (form.isWorkshop()) {
                events.publish(session, new WorkshopAdmitted(party));
            }
            Admit admission = new Admit(
                    party,
                    commitments.createCommitment(session, named),
                    key.keyId(),
                    Base64.getEncoder().encodeToString(key.publicKey()),
                    patron.right().map(CertifiedAuthorisation::id));
            if (new CertifiedOwnKey(session).at(unitOfWork.now()).pub().isPresent()) {
                outbox.add(session, who.organisation(), patron.party().id(), "admit", who, List.of(admission));
                return new Written(
                        party,
                        outbox.add(
                                session,
                                who.organisation(),
                                patron.party().id(),
                                "authorise",
                                who,
                                List.of(authorisation)));
            }
            List<Statement> both = List.of(admission, authorisation);
            return new Written(
                    party,
                    outbox.add(session, who.organisation(), patron.party().id(), "admit", who, both));
        });
    }
}
