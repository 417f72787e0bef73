package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.Allotments;
import com.jitrace.app.supply.part.Mandates;
import com.jitrace.app.supply.part.PartAllotmentRepository;
import com.jitrace.app.supply.part.PartRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Reads a supplier's grant with its part number, in the manufacturer's open database. */
@Dependent
class SheetTargetQueries {
    private final Allotments allotments;
    private final Mandates mandates;

    private final ProductRepository productRepository;
    private final PartnershipRepository partnershipRepository;
    private final PartAllotmentRepository partAllotmentRepository;
    private final PartRepository partRepository;

    @Inject
    SheetTargetQueries(
            Allotments allotments,
            Mandates mandates,
            ProductRepository productRepository,
            PartnershipRepository partnershipRepository,
            PartAllotmentRepository partAllotmentRepository,
            PartRepository partRepository) {
        this.allotments = allotments;
        this.mandates = mandates;

        this.productRepository = productRepository;
        this.partnershipRepository = partnershipRepository;
        this.partAllotmentRepository = partAllotmentRepository;
        this.partRepository = partRepository;
    }

    /** Empty unless the supplier has a grant of codes and is authorised to make the part number. */
    Optional<SheetTarget> find(String party, String product) {

        return partAllotmentRepository
                .find(Sql.ascii(party), Sql.ascii(product))
                .filter(allotment -> mandates.covers(party, product))
                .map(allotment -> new SheetTarget(
                        allotment,
                        partnershipRepository.nameOf(party).orElse(""),
                        productRepository.find(product).orElseThrow(),
                        partRepository.number(product).orElseThrow().tracing(),
                        partRepository.specification(product).orElseThrow().specification(),
                        allotments.left(allotment)));
    }
}
