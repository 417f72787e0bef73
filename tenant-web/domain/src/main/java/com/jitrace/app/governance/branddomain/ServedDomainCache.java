package com.jitrace.app.governance.branddomain;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.organisation.domainvalidation.DomainName;
import com.jitrace.app.organisation.tenancy.CachedControlDatabaseValue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Knows which brand a request's host belongs to. All names are held in memory, so that neither verdicts nor invented hosts cost a query. */
@ApplicationScoped
public class ServedDomainCache {
    /** Opening it under a validated name shows that DNS, certificate and proxy work. */
    public static final String TEST_PATH = "/.well-known/jitrace-test";

    public record ServedDomain(String name, BaseUrl address, OrganisationId brand, String brandName, boolean reached) {}

    private final Databases databases;
    private final BaseUrl platform;
    private final String platformHost;
    private final CachedControlDatabaseValue<Map<String, ServedDomain>> byName;
    private final BrandDomainRepository brandDomainRepository;

    @Inject
    ServedDomainCache(Databases databases, BaseUrl platform, Clock clock, BrandDomainRepository brandDomainRepository) {
        this.databases = databases;
        this.platform = platform;
        this.platformHost = platform.host();
        this.byName = new CachedControlDatabaseValue<>(
                databases, clock, Map.of(), () -> brandDomainRepository.served(platform));
        this.brandDomainRepository = brandDomainRepository;
    }

    /** @param host without a port */
    public Optional<ServedDomain> find(String host) {
        String name = host.toLowerCase(Locale.ROOT);
        return isOfPlatform(name) || !DomainName.isValid(name)
                ? Optional.empty()
                : Optional.ofNullable(byName.get().get(name));
    }

    public String testAddress(String name) {
        return platform.withHost(name) + TEST_PATH;
    }

    public void noteReached(ServedDomain domain) {
        if (!domain.reached()) {
            databases.inControlTransaction(() -> {
                brandDomainRepository.markReached(domain.name());
                return true;
            });
            refresh();
        }
    }

    boolean isOfPlatform(String name) {
        return name.equals(platformHost);
    }

    void refresh() {
        byName.refresh();
    }
}
