package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.adoption.AdoptedBatchQueries;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.supply.part.PartAllotmentRepository;
import com.jitrace.app.supply.part.PartNumber;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.SupplierAuthorisationChecker;
import com.jitrace.app.supply.part.SupplierCodeBatch;
import com.jitrace.app.supply.part.SupplierCodeBatchRepository;
import com.jitrace.app.supply.part.TracingMode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks whether an organisation may register parts of a part number now, and finds the specification for them. */
@ApplicationScoped
class PartAssignmentChecker {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;

    private final SupplierAuthorisationChecker supplierAuthorisationChecker;
    private final AdoptedBatchQueries adoptedBatchQueries;
    private final PartAllotmentRepository partAllotmentRepository;
    private final SupplierCodeBatchRepository supplierCodeBatchRepository;
    private final PartRepository partRepository;

    @Inject
    PartAssignmentChecker(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            SupplierAuthorisationChecker supplierAuthorisationChecker,
            AdoptedBatchQueries adoptedBatchQueries,
            PartAllotmentRepository partAllotmentRepository,
            SupplierCodeBatchRepository supplierCodeBatchRepository,
            PartRepository partRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;

        this.supplierAuthorisationChecker = supplierAuthorisationChecker;
        this.adoptedBatchQueries = adoptedBatchQueries;
        this.partAllotmentRepository = partAllotmentRepository;
        this.supplierCodeBatchRepository = supplierCodeBatchRepository;
        this.partRepository = partRepository;
    }

    /** Empty when it may not: there is no such part number, no party, no drawn codes, or no valid authorisation. */
    Optional<PartRegistrationContext> find(OrganisationId self, OrganisationId manufacturer, ProductId product) {
        return organisationDirectory
                .findParty(self, manufacturer, PartyScope.ACTIVE_OR_OFFERED)
                .flatMap(party -> databases.inTransaction(manufacturer, () -> find(self, party, product)));
    }

    private Optional<PartRegistrationContext> find(OrganisationId self, Party party, ProductId product) {

        boolean own = party.tenant().equals(self);
        Optional<PartNumber> number =
                partRepository.number(product).filter(found -> found.tracing() != TracingMode.NONE);
        if (number.isEmpty() || !own && !supplierAuthorisationChecker.covers(party.id(), product)) {
            return Optional.empty();
        }
        Set<BatchRef> drawn = own
                ? Set.of()
                : partAllotmentRepository
                        .find(party.id(), product)
                        .map(allotment -> supplierCodeBatchRepository.draws(allotment).stream()
                                .map(SupplierCodeBatch::ref)
                                .collect(Collectors.toSet()))
                        .orElse(Set.of());
        return partRepository
                .specification(product)
                .map(newest -> new PartRegistrationContext(
                        party.tenant(),
                        party,
                        own,
                        number.get(),
                        newest,
                        Stream.concat(drawn.stream(), adoptedBatchQueries.batchesFor(party.id(), product).stream())
                                .collect(Collectors.toSet())));
    }
}
