package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Lets a supplier delegate an authorisation to a sub-supplier, if the manufacturer allowed it to authorise others. The sub-supplier must be a
 * partner of the manufacturer that this supplier may see. The validators check that the new scope is within the old one, and allow at most three
 * levels.
 */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class DelegationService {
    public sealed interface Outcome permits Delegated, NotDelegated {}

    /** On its way to the chain. */
    public record Delegated(long submission, String authorisation) implements Outcome {}

    /** @param code key of the text that says what to do */
    public record NotDelegated(String code) implements Outcome {}

    /** The delegated scope; regions and products must be within those of the authorisation. */
    public record Scope(Set<AuthorisableAct> acts, Set<String> products, Set<String> regions, long from, long until) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final Outbox outbox;
    private final OrganisationDirectory organisationDirectory;
    private final PartnerLookup partnerLookup;
    private final ReadModelQueries readModelQueries;

    @Inject
    DelegationService(
            UnitOfWork unitOfWork,
            Databases databases,
            Outbox outbox,
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            ReadModelQueries readModelQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.outbox = outbox;
        this.organisationDirectory = organisationDirectory;
        this.partnerLookup = partnerLookup;
        this.readModelQueries = readModelQueries;
    }

    /** The authorisations that the signed-in supplier was given or gave. */
    public List<CertifiedAuthorisation> all() {
        Set<PartyId> own =
                Set.copyOf(organisationDirectory.partyIds(unitOfWork.user().organisation()));
        return unitOfWork.inTransaction(readModelQueries::authorisations).stream()
                .filter(auth -> own.contains(auth.toParty()) || own.contains(auth.byParty()))
                .toList();
    }

    /** Delegates a part of an authorisation that the signed-in supplier was given. */
    public Outcome delegate(String parent, PartyId toParty, Scope scope) {
        SignedInUser who = unitOfWork.user();
        Optional<CertifiedAuthorisation> above =
                all().stream().filter(auth -> auth.id().equals(parent)).findFirst();
        Optional<Party> own = above.flatMap(
                auth -> organisationDirectory.parties(who.organisation(), PartyScope.ACTIVE_OR_OFFERED).stream()
                        .filter(party -> party.id().equals(auth.toParty()))
                        .findFirst());
        if (above.isEmpty() || own.isEmpty()) {
            return new NotDelegated("part.unknown");
        }
        boolean seen = partnerLookup.addressees(who.organisation(), own.get().tenant()).stream()
                .anyMatch(addressee -> addressee.party().equals(toParty));
        if (!seen) {
            return new NotDelegated("part.unknown");
        }
        if (!partnerLookup.bothLast(own.get(), toParty)) {
            return new NotDelegated("part.partnership-ended");
        }
        if (!above.get().allows(AuthorisableAct.AUTHORISE.name().toLowerCase(Locale.ROOT), unitOfWork.now())) {
            return new NotDelegated("part.may-not-delegate");
        }
        boolean within = scope.products().stream().map(ProductId::new).allMatch(above.get()::covers)
                && scope.acts().stream().allMatch(act -> above.get().acts().contains(act.written()))
                && scope.from() >= above.get().from()
                && scope.until() <= above.get().until()
                && scope.from() <= scope.until()
                && !scope.acts().isEmpty()
                && !scope.products().isEmpty()
                && !scope.regions().isEmpty();
        if (!within) {
            return new NotDelegated("part.beyond");
        }
        AuthoriseStatement statement = new AuthoriseStatement(
                unitOfWork.newId(),
                toParty.value(),
                scope.products().stream().sorted().toList(),
                scope.regions().stream().sorted().toList(),
                scope.acts().stream()
                        .sorted(Comparator.comparing(AuthorisableAct::written))
                        .toList(),
                scope.from(),
                scope.until(),
                Optional.of(parent));
        long row = databases.inTransaction(
                who.organisation(),
                () -> outbox.add(who.organisation(), own.get().id(), "authorise", who, List.of(statement)));
        return new Delegated(row, statement.auth());
    }
}
