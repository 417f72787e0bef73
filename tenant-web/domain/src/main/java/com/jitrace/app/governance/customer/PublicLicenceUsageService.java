package com.jitrace.app.governance.customer;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.sync.readmodel.OwnKeyChainStateRepository;
import com.jitrace.chain.entry.OwnKeyChainState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Each brand's licences against its issued codes, as anybody can count them on an open chain. */
@ApplicationScoped
public class PublicLicenceUsageService {
    public static final int PAGE_BRANDS = 25;
    private static final int PAGES_KEPT_MAX = 200;

    /** A page reads a database for each brand, and visitors need no account. */
    private static final Duration PAGE_KEPT = Duration.ofMinutes(1);

    /** @param domain validated, or "" */
    public record LicensedBrand(
            String name, String domain, long granted, long issued, long until, OwnKeyChainState ownKey) {}

    public record LicencePage(List<LicensedBrand> brands, boolean hasMore) {}

    /** A new brand shifts all pages. */
    private record PageKey(int number, long organisations) {}

    private final Cache<PageKey, LicencePage> pages = Caffeine.newBuilder()
            .maximumSize(PAGES_KEPT_MAX)
            .expireAfterWrite(PAGE_KEPT)
            .build();
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Clock clock;
    private final LicenceUsageQueries licenceUsageQueries;
    private final LicencePlanRepository licencePlanRepository;
    private final OwnKeyChainStateRepository ownKeyChainStateRepository;

    @Inject
    PublicLicenceUsageService(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Clock clock,
            LicenceUsageQueries licenceUsageQueries,
            LicencePlanRepository licencePlanRepository,
            OwnKeyChainStateRepository ownKeyChainStateRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.clock = clock;
        this.licenceUsageQueries = licenceUsageQueries;
        this.licencePlanRepository = licencePlanRepository;
        this.ownKeyChainStateRepository = ownKeyChainStateRepository;
    }

    /** What the operators offer, the smallest first. */
    public List<LicencePlan> plans() {
        return databases.readOnlyControl(licencePlanRepository::all);
    }

    /** Newest brands first; pages are counted from 0. */
    public LicencePage page(int number) {
        return pages.get(
                new PageKey(Math.min(number, PAGES_KEPT_MAX - 1), organisationDirectory.count()),
                key -> read(key.number()));
    }

    private LicencePage read(int number) {
        List<Organisation> rest = organisationDirectory.all().stream()
                .filter(one -> one.kind() == Organisation.Kind.BRAND)
                .sorted(Comparator.comparingLong(Organisation::createdAt).reversed())
                .skip((long) number * PAGE_BRANDS)
                .toList();
        return new LicencePage(
                rest.stream()
                        .limit(PAGE_BRANDS)
                        .map(this::licensed)
                        .filter(brand -> brand.granted() > 0)
                        .toList(),
                rest.size() > PAGE_BRANDS);
    }

    private LicensedBrand licensed(Organisation brand) {
        LicenceBalance balance =
                databases.readOnly(brand.id(), () -> licenceUsageQueries.licenceBalance(clock.millis()));
        return new LicensedBrand(
                brand.name(),
                brand.domain(),
                balance.licences().stream()
                        .mapToLong(LicenceBalance.HeldLicence::granted)
                        .sum(),
                balance.licences().stream()
                        .mapToLong(LicenceBalance.HeldLicence::issued)
                        .sum(),
                balance.until(),
                databases.readOnly(brand.id(), () -> ownKeyChainStateRepository.at(clock.millis())));
    }
}
