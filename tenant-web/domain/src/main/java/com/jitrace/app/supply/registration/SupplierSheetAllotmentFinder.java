package com.jitrace.app.supply.registration;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.TracingMode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds for whom the signed-in manufacturer may enter a sheet now. */
@ApplicationScoped
public class SupplierSheetAllotmentFinder {
    private final UnitOfWork unitOfWork;
    private final SupplierSheetAllotmentQueries supplierSheetAllotmentQueries;
    private final PartnerLookup partnerLookup;

    @Inject
    SupplierSheetAllotmentFinder(
            UnitOfWork unitOfWork,
            SupplierSheetAllotmentQueries supplierSheetAllotmentQueries,
            PartnerLookup partnerLookup) {
        this.supplierSheetAllotmentQueries = supplierSheetAllotmentQueries;
        this.unitOfWork = unitOfWork;
        this.partnerLookup = partnerLookup;
    }

    /** Empty unless the supplier has a grant of codes and is authorised to make the part number. Call it outside transactions. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Optional<SupplierSheetTarget> find(String party, String product) {
        return unitOfWork
                .inTransaction(() -> supplierSheetAllotmentQueries.find(party, product))
                .filter(target -> target.tracing() != TracingMode.NONE && !partnerLookup.hasEnded(party));
    }
}
