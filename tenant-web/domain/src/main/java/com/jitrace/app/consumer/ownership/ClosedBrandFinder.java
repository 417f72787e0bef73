package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.OrganisationRepository;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;

/** The brands that no longer decide about lost keys, because they ended or their last licence did. */
@ApplicationScoped
class ClosedBrandFinder {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Clock clock;
    private final LicenceAndAuthorisationQueries licenceAndAuthorisationQueries;
    private final OrganisationRepository organisationRepository;

    @Inject
    ClosedBrandFinder(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Clock clock,
            LicenceAndAuthorisationQueries licenceAndAuthorisationQueries,
            OrganisationRepository organisationRepository) {
        this.organisationRepository = organisationRepository;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.clock = clock;
        this.licenceAndAuthorisationQueries = licenceAndAuthorisationQueries;
    }

    boolean made(OwnableItem item) {
        return hasNoLicence(item)
                || organisationDirectory.hasEnded(item.issued().brand());
    }

    private boolean hasNoLicence(OwnableItem item) {
        long lastEnd = databases.readOnly(item.issued().brand(), licenceAndAuthorisationQueries::lastLicenceEnd);
        return lastEnd > 0 && lastEnd < clock.millis();
    }

    /** Licences are stored in each brand's database; with this copy the operators' pages need not open them all. */
    void noteCase(OwnableItem item) {
        if (hasNoLicence(item)) {
            databases.inControlTransaction(() -> {
                organisationRepository.noteLapsedCases(item.issued().brand());
                return true;
            });
        }
    }

    /** Those that may have cases. */
    List<OrganisationId> withCases() {
        return databases.inControlTransaction(organisationRepository::brandsWithLapsedCases);
    }
}
