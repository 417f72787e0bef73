package com.jitrace.app.governance;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.governance.territory.TerritoryInput;
import com.jitrace.app.governance.territory.TerritoryService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets a brand authorise partners within a scope, and revoke authorisations. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class AuthorisationService {
    /**
     * What a partner may do.
     *
     * @param acts ship, receive, sell, …
     * @param products product ids, or only "*"
     * @param regions countries, regions and divisions, or only "*"
     * @param from first moment, milliseconds since 1970, UTC
     * @param until last moment, milliseconds since 1970, UTC
     */
    public record Scope(Set<AuthorisableAct> acts, Set<String> products, Set<String> regions, long from, long until) {}

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final Outbox outbox;
    private final ReadModelQueries readModelQueries;
    private final PartnershipRepository partnershipRepository;
    private final PartnershipService partnershipService;
    private final ChainRulesVersion rules;
    private final TerritoryService territories;

    @Inject
    AuthorisationService(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            Outbox outbox,
            ReadModelQueries readModelQueries,
            PartnershipRepository partnershipRepository,
            PartnershipService partnershipService,
            ChainRulesVersion rules,
            TerritoryService territories) {
        this.territories = territories;
        this.rules = rules;
        this.partnershipService = partnershipService;
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.outbox = outbox;
        this.readModelQueries = readModelQueries;
        this.partnershipRepository = partnershipRepository;
    }

    /** Authorises a partner, which is a new offer after an end; returns the id of the row in the brand's outbox. */
    public long authorise(PartyId partnerParty, Scope scope) {
        SignedInUser admin = unitOfWork.user();
        OrganisationId brand = admin.organisation();
        List<String> regions = TerritoryInput.regionsOf(scope.regions());
        AuthoriseStatement statement = new AuthoriseStatement(
                unitOfWork.newId(),
                partnerParty.value(),
                scope.products().stream().sorted().toList(),
                scope.acts().contains(AuthorisableAct.AUTHORISE) ? AreaHierarchy.withParts(regions) : regions,
                scope.acts().stream()
                        .sorted(Comparator.comparing(AuthorisableAct::written))
                        .toList(),
                scope.from(),
                scope.until(),
                Optional.empty());
        territories.narrow(brand, statement, scope.regions());
        partnershipService.offerAgain(brand, partnerParty);
        PartyId party = organisationDirectory.brandParty(brand);
        return unitOfWork.inTransaction(() -> outbox.add(brand, party, "authorise", admin, List.of(statement)));
    }

    /** Revokes an authorisation; returns the id of the row in the brand's outbox. */
    public long revoke(String authorisation) {
        SignedInUser admin = unitOfWork.user();
        OrganisationId brand = admin.organisation();
        PartyId party = organisationDirectory.brandParty(brand);
        boolean powers = rules.haveBrandPowers();
        return unitOfWork.inTransaction(
                () -> revocations(powers ? readModelQueries.authorisations() : List.of(), authorisation).stream()
                        .map(revocation -> outbox.add(brand, party, "revoke", admin, List.of(revocation)))
                        .toList()
                        .getLast());
    }

    /** Ends with that of this authorisation. A revocation reaches only one tier further down, so those between it and a third tier go first. */
    public static List<RevokeAuthorisationStatement> revocations(List<CertifiedAuthorisation> all, String id) {
        Set<String> passedOn = all.stream()
                .filter(auth -> !auth.revoked())
                .map(CertifiedAuthorisation::parent)
                .collect(Collectors.toSet());
        return Stream.concat(
                        all.stream()
                                .filter(auth -> auth.parent().equals(id))
                                .map(CertifiedAuthorisation::id)
                                .filter(passedOn::contains),
                        Stream.of(id))
                .map(RevokeAuthorisationStatement::new)
                .toList();
    }

    /** Returns the authorisations of one partner, and none for a party that is no partner of this brand. */
    public List<CertifiedAuthorisation> of(PartyId party) {
        return unitOfWork.readOnly(() ->
                partnershipRepository.name(party).isPresent() ? readModelQueries.authorisationsOf(party) : List.of());
    }

    /** The authorisations of this brand on the chain. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public List<CertifiedAuthorisation> all() {
        return unitOfWork.readOnly(readModelQueries::authorisationsForOwnGoods);
    }
}
