package com.jitrace.app.consumer.hiddencode;

import com.jitrace.app.consumer.campaign.VoucherService;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemFinder;
import com.jitrace.app.consumer.unsealing.OpenedItemRepository;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Lets the signed-in brand choose the products whose hidden codes mean "opened", and correct the record of an item. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class OpenedItemSettingService {

    private final UnitOfWork unitOfWork;
    private final ProductCatalogue productCatalogue;
    private final VoucherService vouchers;
    private final OpenedItemRepository openedItemRepository;
    private final UnsealingService unsealing;
    private final OwnableItemFinder ownableItemFinder;

    @Inject
    OpenedItemSettingService(
            UnitOfWork unitOfWork,
            ProductCatalogue productCatalogue,
            VoucherService vouchers,
            OpenedItemRepository openedItemRepository,
            UnsealingService unsealing,
            OwnableItemFinder ownableItemFinder) {
        this.unitOfWork = unitOfWork;
        this.productCatalogue = productCatalogue;
        this.vouchers = vouchers;
        this.openedItemRepository = openedItemRepository;
        this.unsealing = unsealing;
        this.ownableItemFinder = ownableItemFinder;
    }

    public boolean isWatched(ProductId productId) {
        return productCatalogue
                .find(unitOfWork.user().organisation(), productId)
                .filter(Product::recordsUnsealing)
                .isPresent();
    }

    /** Items that have had a voucher count as opened from then on. False for a product that is not the brand's. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean setWatched(ProductId productId, boolean watched) {
        OrganisationId brand = unitOfWork.user().organisation();
        if (productCatalogue.find(brand, productId).isEmpty()) {
            return false;
        }
        if (watched) {
            unitOfWork.inTransaction(() -> {
                openedItemRepository.addUndated(vouchers.itemsWithVoucher(productId));
                return true;
            });
        }
        productCatalogue.setRecordsUnsealing(brand, productId, watched);
        return true;
    }

    /** The verdict on one of the brand's items, if that is opened. */
    public Optional<Verdict> findOpened(BatchRef ref, int index) {
        return opened(ref, index).map(OwnableItem::verdict);
    }

    /** False unless it is an opened item of the brand. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean withdraw(BatchRef ref, int index) {
        Optional<OwnableItem> item = opened(ref, index);
        item.ifPresent(found -> unsealing.withdraw(found, unitOfWork.user().accountId()));
        return item.isPresent();
    }

    private Optional<OwnableItem> opened(BatchRef ref, int index) {
        return ownableItemFinder
                .findOwn(unitOfWork.user().organisation(), ref, index)
                .filter(item -> item.verdict().unsealing().isPresent());
    }
}
