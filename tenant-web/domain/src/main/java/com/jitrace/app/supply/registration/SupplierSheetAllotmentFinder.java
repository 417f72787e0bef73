package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.AllotmentLookup;
import com.jitrace.app.supply.part.PartAllotmentRepository;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.SupplierAuthorisationChecker;
import com.jitrace.app.supply.part.TracingMode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds for whom the signed-in manufacturer may enter a sheet now. */
@ApplicationScoped
public class SupplierSheetAllotmentFinder {
    private final UnitOfWork unitOfWork;
    private final PartnerLookup partnerLookup;
    private final AllotmentLookup allotmentLookup;
    private final SupplierAuthorisationChecker supplierAuthorisationChecker;
    private final ProductRepository productRepository;
    private final PartnershipRepository partnershipRepository;
    private final PartAllotmentRepository partAllotmentRepository;
    private final PartRepository partRepository;

    @Inject
    SupplierSheetAllotmentFinder(
            UnitOfWork unitOfWork,
            PartnerLookup partnerLookup,
            AllotmentLookup allotmentLookup,
            SupplierAuthorisationChecker supplierAuthorisationChecker,
            ProductRepository productRepository,
            PartnershipRepository partnershipRepository,
            PartAllotmentRepository partAllotmentRepository,
            PartRepository partRepository) {
        this.unitOfWork = unitOfWork;
        this.partnerLookup = partnerLookup;
        this.allotmentLookup = allotmentLookup;
        this.supplierAuthorisationChecker = supplierAuthorisationChecker;
        this.productRepository = productRepository;
        this.partnershipRepository = partnershipRepository;
        this.partAllotmentRepository = partAllotmentRepository;
        this.partRepository = partRepository;
    }

    /** Empty unless the supplier has a grant of codes and is authorised to make the part number. Call it outside transactions. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Optional<SupplierSheetTarget> find(PartyId party, ProductId product) {
        return unitOfWork
                .inTransaction(() -> partAllotmentRepository
                        .find(party, product)
                        .filter(allotment -> supplierAuthorisationChecker.covers(party, product))
                        .map(allotment -> new SupplierSheetTarget(
                                allotment,
                                partnershipRepository.nameOf(party).orElse(""),
                                productRepository.find(product).orElseThrow(),
                                partRepository.number(product).orElseThrow().tracing(),
                                partRepository
                                        .specification(product)
                                        .orElseThrow()
                                        .specification(),
                                allotmentLookup.left(allotment))))
                .filter(target -> target.tracing() != TracingMode.NONE && !partnerLookup.hasEnded(party));
    }
}
