package com.jitrace.app.governance;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Limits the partners of a brand, and the part of them that one distributor can bring in. */
@ApplicationScoped
class PartnerQuota {
    static final int PARTNERS_MAX = 500;
    static final int PARTNERS_OF_DISTRIBUTOR_MAX = 250;

    /** Without this delay, admitting and ending in turn would create databases without limit. */
    static final Duration COUNTED_AFTER_END = Duration.ofDays(30);

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final OrganisationPartyQueries organisationPartyQueries;
    private final PartnerAdmissionApplicationRepository partnerAdmissionApplicationRepository;

    @Inject
    PartnerQuota(
            UnitOfWork unitOfWork,
            Databases databases,
            ReadModelQueries readModelQueries,
            OrganisationPartyQueries organisationPartyQueries,
            PartnerAdmissionApplicationRepository partnerAdmissionApplicationRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.organisationPartyQueries = organisationPartyQueries;
        this.partnerAdmissionApplicationRepository = partnerAdmissionApplicationRepository;
    }

    /** The key of a text that says why the signed-in organisation cannot add a partner to this brand. */
    Optional<String> refusal(OrganisationId brand) {
        Map<String, String> askers =
                databases.inControlTransaction(() -> partnerAdmissionApplicationRepository.ofBrand(brand)).stream()
                        .collect(Collectors.toMap(
                                PartnerAdmissionApplication::partnerId, PartnerAdmissionApplication::askedBy));
        return askers.size() < PARTNERS_OF_DISTRIBUTOR_MAX
                ? Optional.empty()
                : refusal(brand.value(), unitOfWork.user().organisationId(), askers, formerPartners(brand));
    }

    /** Takes organisations' ids; {@code askers} says for each partner who asked for it. */
    static Optional<String> refusal(String brand, String asker, Map<String, String> askers, Set<String> former) {
        List<String> counted = askers.keySet().stream()
                .filter(partner -> !former.contains(partner))
                .toList();
        if (counted.size() >= PARTNERS_MAX) {
            return Optional.of("partners.too-many");
        }
        // only the first two tiers can admit
        Function<String, String> firstTier =
                one -> askers.getOrDefault(one, brand).equals(brand) ? one : askers.getOrDefault(one, brand);
        long ofDistributor = counted.stream()
                .map(askers::get)
                .map(firstTier)
                .filter(firstTier.apply(asker)::equals)
                .count();
        return !asker.equals(brand) && ofDistributor >= PARTNERS_OF_DISTRIBUTOR_MAX
                ? Optional.of("partners.too-many-of-distributor")
                : Optional.empty();
    }

    /** The organisations whose last authorisation has ended long enough ago. */
    Set<String> formerPartners(OrganisationId brand) {
        long before = unitOfWork.now() - COUNTED_AFTER_END.toMillis();
        Map<PartyId, Long> ends = databases.readOnly(brand, readModelQueries::authorisations).stream()
                .collect(Collectors.toMap(
                        CertifiedAuthorisation::toParty,
                        one -> one.revoked() ? one.revokedAt() : one.until(),
                        Math::max));
        return databases.inControlTransaction(() -> organisationPartyQueries.partiesOf(brand)).stream()
                .filter(party -> ends.getOrDefault(party.id(), Long.MAX_VALUE) < before)
                .map(party -> party.organisation().value())
                .collect(Collectors.toSet());
    }
}
