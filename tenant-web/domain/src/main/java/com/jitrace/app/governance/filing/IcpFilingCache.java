package com.jitrace.app.governance.filing;

import com.jitrace.app.organisation.tenancy.CachedControlDatabaseValue;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** Holds the filings and verification files of all domains in memory, so that a public page costs no query. */
@ApplicationScoped
class IcpFilingCache {
    private record ByDomain(Map<String, DomainIcpFiling> filings, Map<String, List<DomainVerificationFile>> files) {}

    private final CachedControlDatabaseValue<ByDomain> stored;

    @Inject
    IcpFilingCache(Databases databases, Clock clock, IcpFilingRepository icpFilingRepository) {
        this.stored = new CachedControlDatabaseValue<>(
                databases,
                clock,
                new ByDomain(Map.of(), Map.of()),
                () -> new ByDomain(icpFilingRepository.filingsByDomain(), icpFilingRepository.filesByDomain()));
    }

    DomainIcpFiling filing(String domain) {
        return stored.get().filings().getOrDefault(domain, DomainIcpFiling.NONE);
    }

    List<DomainVerificationFile> files(String domain) {
        return stored.get().files().getOrDefault(domain, List.of());
    }

    /** Reads what this or other web nodes have changed in the last seconds. */
    void refresh() {
        stored.refresh();
    }
}
