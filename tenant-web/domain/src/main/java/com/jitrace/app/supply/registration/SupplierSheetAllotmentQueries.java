package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.AllotmentLookup;
import com.jitrace.app.supply.part.PartAllotmentRepository;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.SupplierAuthorisationChecker;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Reads a supplier's grant with its part number, in the manufacturer's open database. */
@Dependent
class SupplierSheetAllotmentQueries {
    private final AllotmentLookup allotmentLookup;
    private final SupplierAuthorisationChecker supplierAuthorisationChecker;

    private final ProductRepository productRepository;
    private final PartnershipRepository partnershipRepository;
    private final PartAllotmentRepository partAllotmentRepository;
    private final PartRepository partRepository;

    @Inject
    SupplierSheetAllotmentQueries(
            AllotmentLookup allotmentLookup,
            SupplierAuthorisationChecker supplierAuthorisationChecker,
            ProductRepository productRepository,
            PartnershipRepository partnershipRepository,
            PartAllotmentRepository partAllotmentRepository,
            PartRepository partRepository) {
        this.allotmentLookup = allotmentLookup;
        this.supplierAuthorisationChecker = supplierAuthorisationChecker;

        this.productRepository = productRepository;
        this.partnershipRepository = partnershipRepository;
        this.partAllotmentRepository = partAllotmentRepository;
        this.partRepository = partRepository;
    }

    /** Empty unless the supplier has a grant of codes and is authorised to make the part number. */
    Optional<SupplierSheetTarget> find(String party, String product) {

        return partAllotmentRepository
                .find(Sql.ascii(party), Sql.ascii(product))
                .filter(allotment -> supplierAuthorisationChecker.covers(party, product))
                .map(allotment -> new SupplierSheetTarget(
                        allotment,
                        partnershipRepository.nameOf(party).orElse(""),
                        productRepository.find(product).orElseThrow(),
                        partRepository.number(product).orElseThrow().tracing(),
                        partRepository.specification(product).orElseThrow().specification(),
                        allotmentLookup.left(allotment)));
    }
}
