package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Limits the events that the partners of one paying brand store together. Call it outside transactions. */
@ApplicationScoped
class PartnerStorageQuota {
    static final long CHARACTERS_MAX = 100_000_000_000L;

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final EpcisStorageRepository epcisStorageRepository;
    private final EpcisEventRepository epcisEventRepository;

    @Inject
    PartnerStorageQuota(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            EpcisStorageRepository epcisStorageRepository,
            EpcisEventRepository epcisEventRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.epcisStorageRepository = epcisStorageRepository;
        this.epcisEventRepository = epcisEventRepository;
    }

    void requireRoom(OrganisationId organisation) {
        brandOf(organisation).ifPresent(brand -> {
            if (databases.readOnlyControl(() -> epcisStorageRepository.charactersOf(brand)) >= CHARACTERS_MAX) {
                throw new EpcisException(
                        EpcisException.Kind.CAPTURE_LIMIT,
                        "The partners of your brand have stored their " + CHARACTERS_MAX
                                + " characters of events. Tell the operators.");
            }
        });
    }

    /** Copies the organisation's total, so the next capture makes up for a call that a crash prevented. */
    void update(OrganisationId organisation) {
        brandOf(organisation).ifPresent(brand -> {
            long characters = databases.readOnly(organisation, epcisEventRepository::capturedCharacters);
            databases.inControlTransaction(() -> {
                epcisStorageRepository.store(organisation, brand, characters);
                return true;
            });
        });
    }

    private Optional<OrganisationId> brandOf(OrganisationId organisation) {
        return organisationDirectory
                .find(organisation)
                .filter(found -> found.kind() == Organisation.Kind.PARTNER)
                .flatMap(partner -> organisationDirectory.payingBrand(organisation));
    }
}
