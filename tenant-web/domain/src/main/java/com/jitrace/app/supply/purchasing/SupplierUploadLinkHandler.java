package com.jitrace.app.supply.purchasing;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkHandler;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.supply.registration.SupplierSheetAllotmentFinder;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Opens an order's link while the order is open, its supplier is authorised, and the link's grantor holds. The rest of the request then works for the manufacturer. */
@Dependent
class SupplierUploadLinkHandler implements SecretLinkHandler<SupplierUploadLinkService.OpenLink> {

    private final BrandLinkUserContext brandLinkUserContext;
    private final PartOrderService partOrderService;
    private final SupplierSheetAllotmentFinder supplierSheetAllotmentFinder;

    @Inject
    SupplierUploadLinkHandler(
            BrandLinkUserContext brandLinkUserContext,
            PartOrderService partOrderService,
            SupplierSheetAllotmentFinder supplierSheetAllotmentFinder) {
        this.brandLinkUserContext = brandLinkUserContext;
        this.partOrderService = partOrderService;
        this.supplierSheetAllotmentFinder = supplierSheetAllotmentFinder;
    }

    @Override
    public SecretLinkPurpose purpose() {
        return SecretLinkPurpose.SUPPLIER_UPLOAD;
    }

    @Override
    public Optional<SupplierUploadLinkService.OpenLink> open(SecretLink link) {

        String[] names = link.subject().split("-", 3);
        PartOrder.Key key = new PartOrder.Key(new PartyId(names[0]), new ProductId(names[1]), names[2]);
        return brandLinkUserContext
                .actAsGrantor(link)
                .flatMap(customer -> partOrderService
                        .findOpen(key)
                        .flatMap(order -> supplierSheetAllotmentFinder
                                .find(key.party(), key.product())
                                .map(target -> new SupplierUploadLinkService.OpenLink(link, customer, order, target))));
    }

    static String subjectOf(PartOrder.Key key) {
        return String.join("-", key.party().value(), key.product().value(), key.number());
    }
}
