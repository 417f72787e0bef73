package com.jitrace.app.governance.customer;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the brands whose last licence ends soon or has ended. The operators' read model has all that they granted, so no brand's database is opened. */
@ApplicationScoped
public class ExpiringLicenceFinder {
    static final Duration SOON = Duration.ofDays(30);

    /** @param until milliseconds since 1970 */
    public record LicenceEnd(String brand, String brandName, long until, boolean past) {}

    private final Databases databases;
    private final Clock clock;
    private final CustomerListQueries customerListQueries;
    private final LicenceAndAuthorisationQueries licenceAndAuthorisationQueries;

    @Inject
    ExpiringLicenceFinder(
            Databases databases,
            Clock clock,
            CustomerListQueries customerListQueries,
            LicenceAndAuthorisationQueries licenceAndAuthorisationQueries) {
        this.databases = databases;
        this.clock = clock;
        this.customerListQueries = customerListQueries;
        this.licenceAndAuthorisationQueries = licenceAndAuthorisationQueries;
    }

    /** The earliest first, without brands that have left. Anybody can read this on the chain. */
    public List<LicenceEnd> all() {
        long now = clock.millis();
        Map<PartyId, Long> endByParty = new HashMap<>();

        for (OrganisationId operators : databases.readOnlyControl(customerListQueries::operators)) {
            databases
                    .withoutCountingAsUse(
                            () -> databases.readOnly(operators, licenceAndAuthorisationQueries::lastLicenceEndByBrand))
                    .forEach((party, end) -> endByParty.merge(party, end, Math::max));
        }
        return databases.readOnlyControl(customerListQueries::brands).stream()
                .filter(brand -> !brand.ended())
                .map(brand -> {
                    long until = endByParty.getOrDefault(brand.party(), Long.MAX_VALUE);
                    return new LicenceEnd(brand.id().value(), brand.name(), until, until <= now);
                })
                .filter(end -> end.until() <= now + SOON.toMillis())
                .sorted(Comparator.comparingLong(LicenceEnd::until))
                .toList();
    }
}
