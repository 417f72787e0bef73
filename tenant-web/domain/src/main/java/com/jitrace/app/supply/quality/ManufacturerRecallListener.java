package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.consent.SupplyConsentRequestService;
import com.jitrace.app.supply.link.StandInOriginService;
import com.jitrace.app.supply.part.SupplierCodeBatchRepository;
import com.jitrace.app.supply.recall.RecallCoverage;
import com.jitrace.app.supply.recall.RecallQueries;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.app.sync.projection.Projector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Tells each maker whose pages a manufacturer's recall of supplied parts turns red. */
@ApplicationScoped
class ManufacturerRecallListener implements DomainEventListener {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Projector projector;
    private final SupplierCodeBatchRepository supplierCodeBatchRepository;
    private final RecallQueries recallQueries;
    private final StandInOriginService standInOriginService;
    private final SupplyConsentRequestService supplyConsentRequestService;

    @Inject
    ManufacturerRecallListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Projector projector,
            SupplierCodeBatchRepository supplierCodeBatchRepository,
            RecallQueries recallQueries,
            StandInOriginService standInOriginService,
            SupplyConsentRequestService supplyConsentRequestService) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.projector = projector;
        this.supplierCodeBatchRepository = supplierCodeBatchRepository;
        this.recallQueries = recallQueries;
        this.standInOriginService = standInOriginService;
        this.supplyConsentRequestService = supplyConsentRequestService;
    }

    @Override
    public String name() {
        return "customer-recalls";
    }

    @Override
    public Set<String> types() {
        return Set.of("entry.recall");
    }

    @Override
    public Result handle(OrganisationId customer, StoredEvent event) {
        EntryCertifiedEvent entry = event.as(EntryCertifiedEvent.class);
        if (organisationDirectory
                .ownParty(customer)
                .filter(own -> own.id().value().equals(entry.author()))
                .isPresent()) {
            // a read model that is being rebuilt would not have the recall
            projector.follow(customer);
            for (RecallCoverage recall : databases.readOnly(customer, () -> publishedAt(entry.blockTime()))) {
                recall.items()
                        .forEach((ref, items) -> standInOriginService
                                .originalsOf(ref, items)
                                .forEach(some -> supplyConsentRequestService.noteRecall(
                                        some.batch().brand(),
                                        some.party(),
                                        some.batch().productId(),
                                        entry.blockTime())));
            }
        }
        return Result.DONE;
    }

    /** Returns the manufacturer's recalls of this time that are in force; none if it has never taken another brand's goods. */
    private List<RecallCoverage> publishedAt(long blockTime) {
        return supplierCodeBatchRepository.hasStandIns()
                ? recallQueries.coverages(flag -> flag.blockTime() == blockTime)
                : List.of();
    }
}
