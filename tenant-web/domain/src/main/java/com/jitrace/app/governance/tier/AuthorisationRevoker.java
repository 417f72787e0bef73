package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.ChainLimits;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Revokes the authorisations of some partners, and ends the partnerships that are left without one. */
@ApplicationScoped
class AuthorisationRevoker {
    private record Revoked(Set<String> authorisations, List<Long> submissions) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final Outbox outbox;
    private final ChainRulesVersion rules;
    private final PartnershipService partnershipService;
    private final PartnershipRepository partnershipRepository;

    @Inject
    AuthorisationRevoker(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            Outbox outbox,
            ChainRulesVersion rules,
            PartnershipService partnershipService,
            PartnershipRepository partnershipRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.outbox = outbox;
        this.rules = rules;
        this.partnershipService = partnershipService;
        this.partnershipRepository = partnershipRepository;
    }

    /** The signed-in organisation's party for the brand of this partner. */
    Party ownParty(PartyId partner) {
        return organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.NOT_DECLINED).stream()
                .filter(own -> databases
                        .readOnly(own.tenant(), () -> partnershipRepository.name(partner))
                        .isPresent())
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns the rows of the outbox: one for each authorisation, so that one that has just ended holds up no other.
     *
     * @param by the brand, or the distributor above them
     */
    List<Long> end(Party by, Set<PartyId> parties) {
        List<CertifiedAuthorisation> before = databases.inTransaction(by.tenant(), this::lasting);
        Revoked revoked = revoke(by, parties);
        Set<String> gone = new HashSet<>(revoked.authorisations());
        for (int tier = 1; tier < ChainLimits.AUTHORISATION_DEPTH_MAX; tier++) {
            gone.addAll(before.stream()
                    .filter(auth -> gone.contains(auth.parent()))
                    .map(CertifiedAuthorisation::id)
                    .toList());
        }
        Set<PartyId> ended = new HashSet<>(parties);
        before.stream().filter(auth -> gone.contains(auth.id())).forEach(auth -> ended.add(auth.toParty()));
        before.stream().filter(auth -> !gone.contains(auth.id())).forEach(auth -> ended.remove(auth.toParty()));
        for (PartyId id : ended) {
            organisationDirectory
                    .partyById(id)
                    .ifPresentOrElse(
                            party -> partnershipService.end(
                                    party,
                                    party.organisation()
                                            .equals(unitOfWork.user().organisation())),
                            () -> partnershipService.endListed(by.tenant(), id));
        }
        return revoked.submissions();
    }

    private Revoked revoke(Party by, Set<PartyId> parties) {
        boolean anyTier = by.tenant().equals(by.organisation()) && rules.haveBrandPowers();
        return databases.inTransaction(by.organisation(), () -> {
            List<CertifiedAuthorisation> revocable = lasting().stream()
                    .filter(auth -> anyTier || auth.byParty().equals(by.id()))
                    .toList();
            Set<String> ids = revocable.stream()
                    .filter(auth -> parties.contains(auth.toParty()))
                    .map(CertifiedAuthorisation::id)
                    .collect(Collectors.toSet());
            return new Revoked(
                    ids,
                    revocable.stream()
                            .filter(auth -> ids.contains(auth.id()) && !ids.contains(auth.parent()))
                            .flatMap(auth -> AuthorisationService.revocations(revocable, auth.id()).stream())
                            .map(revocation -> outbox.add(
                                    by.organisation(), by.id(), "revoke", unitOfWork.user(), List.of(revocation)))
                            .toList());
        });
    }

    private List<CertifiedAuthorisation> lasting() {
        return readModelQueries.authorisations().stream()
                .filter(auth -> auth.lasts(unitOfWork.now()))
                .toList();
    }
}
