package com.jitrace.app.supply.part;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.specification.Specification;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Shows a supplier the part numbers that it may make, and for which manufacturer. A supplier names a manufacturer by its own party for it, which
 * belongs to no other supplier; so it sees only those rows of the manufacturer's database that refer to this party.
 */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class SupplierPartNumberService {
    /**
     * A part number that the supplier may make.
     *
     * @param party the supplier's own party for this manufacturer
     * @param addressee the manufacturer's party, to which parts are shipped
     * @param authorised whether the supplier may commission parts now
     */
    public record Offer(
            PartyId party,
            String manufacturer,
            PartyId addressee,
            Part part,
            long granted,
            long drawn,
            boolean authorised,
            List<String> sources) {}

    /** The part number itself, with the newest specification that the supplier may read. */
    public record Part(
            ProductId product,
            String name,
            String gtin,
            TracingMode tracing,
            int version,
            Specification specification) {}

    /**
     * A batch that the supplier drew.
     *
     * @param there whether it is on the chain, so that its codes can be downloaded
     * @param givenUp whether the order was given up
     */
    public record Drawn(
            PartyId party,
            BatchRef ref,
            ProductId product,
            String name,
            int count,
            boolean there,
            boolean givenUp,
            int fetched) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;

    private final OrganisationDirectory organisationDirectory;
    private final AllotmentLookup allotmentLookup;
    private final SupplierAuthorisationChecker supplierAuthorisationChecker;
    private final ProductRepository productRepository;
    private final PartAllotmentRepository partAllotmentRepository;
    private final SupplierCodeBatchRepository supplierCodeBatchRepository;
    private final PartRepository partRepository;

    @Inject
    SupplierPartNumberService(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            AllotmentLookup allotmentLookup,
            SupplierAuthorisationChecker supplierAuthorisationChecker,
            ProductRepository productRepository,
            PartAllotmentRepository partAllotmentRepository,
            SupplierCodeBatchRepository supplierCodeBatchRepository,
            PartRepository partRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;

        this.organisationDirectory = organisationDirectory;
        this.allotmentLookup = allotmentLookup;
        this.supplierAuthorisationChecker = supplierAuthorisationChecker;
        this.productRepository = productRepository;
        this.partAllotmentRepository = partAllotmentRepository;
        this.supplierCodeBatchRepository = supplierCodeBatchRepository;
        this.partRepository = partRepository;
    }

    /** Every part number for which the signed-in supplier has an allotment. */
    public List<Offer> offers() {
        return customers().stream().flatMap(party -> offers(party).stream()).toList();
    }

    private List<Offer> offers(Party party) {
        String manufacturer = organisationDirectory
                .find(party.tenant())
                .map(Organisation::name)
                .orElse("");
        PartyId addressee = organisationDirectory.brandParty(party.tenant());
        return databases.inTransaction(
                party.tenant(),
                () -> partAllotmentRepository.ofParty(party.id()).stream()
                        .flatMap(allotment -> part(allotment)
                                .map(part -> new Offer(
                                        party.id(),
                                        manufacturer,
                                        addressee,
                                        part,
                                        allotment.granted(),
                                        allotmentLookup.drawn(allotment),
                                        supplierAuthorisationChecker.covers(party.id(), allotment.productId()),
                                        allotment.sources()))
                                .stream())
                        .toList());
    }

    /** The batches that the signed-in supplier drew, newest first. */
    public List<Drawn> drawn() {
        return customers().stream()
                .flatMap(party -> databases
                        .inTransaction(
                                party.tenant(),
                                () -> partAllotmentRepository.ofParty(party.id()).stream()
                                        .flatMap(allotment -> supplierCodeBatchRepository.draws(allotment).stream()
                                                .filter(SupplierCodeBatch::isPrinted)
                                                .map(draw -> allotmentLookup.batch(party, allotment, draw)))
                                        .toList())
                        .stream())
                .toList();
    }

    /** The parties as which the signed-in organisation works for manufacturers. */
    private List<Party> customers() {
        return organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.NOT_DECLINED).stream()
                .filter(party -> !party.tenant().equals(party.organisation()))
                .toList();
    }

    private Optional<Part> part(CodeAllotment allotment) {
        ProductId product = allotment.productId();

        return supplierAuthorisationChecker.readableVersions(allotment).stream()
                .findFirst()
                .flatMap(newest -> productRepository
                        .find(product)
                        .map(found -> new Part(
                                product,
                                found.name(),
                                found.gtin(),
                                partRepository.number(product).orElseThrow().tracing(),
                                newest.version(),
                                newest.specification())));
    }
}
