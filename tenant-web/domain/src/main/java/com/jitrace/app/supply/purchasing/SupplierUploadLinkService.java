package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.registration.SupplierSheetAllotmentFinder;
import com.jitrace.app.supply.registration.SupplierSheetTarget;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/**
 * Gives out and opens the links with which a supplier without an account sends sheets for one order. A link ends with its order, with the
 * supplier's authorisation, and with the right of the person who made it.
 */
@ApplicationScoped
public class SupplierUploadLinkService {
    public static final String PATH = "/supplier-sheet/";

    /** @param path is not stored, so it can be shown only now */
    public record NewLink(SecretText path, long expires) {}

    /** What the holder of a link may know. */
    public record OpenLink(SecretLink link, String customer, PartOrder order, SupplierSheetTarget target) {}

    private final UnitOfWork unitOfWork;

    private final PartOrderService partOrderService;
    private final SupplierSheetAllotmentFinder supplierSheetAllotmentFinder;
    private final BrandLinkUserContext brandLinkUserContext;
    private final SecretLinkService secretLinkService;
    private final SupplierUploadLinkHandler supplierUploadLinkHandler;

    @Inject
    SupplierUploadLinkService(
            UnitOfWork unitOfWork,
            PartOrderService partOrderService,
            SupplierSheetAllotmentFinder supplierSheetAllotmentFinder,
            BrandLinkUserContext brandLinkUserContext,
            SecretLinkService secretLinkService,
            SupplierUploadLinkHandler supplierUploadLinkHandler) {
        this.unitOfWork = unitOfWork;

        this.partOrderService = partOrderService;
        this.supplierSheetAllotmentFinder = supplierSheetAllotmentFinder;
        this.brandLinkUserContext = brandLinkUserContext;

        this.secretLinkService = secretLinkService;
        this.supplierUploadLinkHandler = supplierUploadLinkHandler;
    }

    /** Ends the order's earlier link. Empty unless the order is open and its supplier authorised. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Optional<NewLink> create(PartOrder.Key key) {
        return partOrderService
                .findOpen(key)
                .filter(order -> supplierSheetAllotmentFinder
                        .find(key.party(), key.product())
                        .isPresent())
                .map(order -> {
                    NewSecretLink wanted = brandLinkUserContext.newLink(
                            SecretLinkPurpose.SUPPLIER_UPLOAD, SupplierUploadLinkHandler.subjectOf(order.key()));
                    SecretLinkService.IssuedLink link =
                            unitOfWork.inTransaction(() -> secretLinkService.replace(wanted));
                    return new NewLink(new SecretText(link.address()), link.expiresAt());
                });
    }

    /** Empty for a link that is unknown or has ended. Otherwise the rest of this request works for the link's manufacturer. */
    public Optional<OpenLink> open(String token) {
        return brandLinkUserContext.open(token, supplierUploadLinkHandler);
    }

    /** False if the link has had all its uploads. */
    boolean countUpload(OpenLink link) {
        return unitOfWork.inTransaction(() -> secretLinkService.use(link.link()));
    }
}
