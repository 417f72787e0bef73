package com.jitrace.app.consumer.page;

import com.jitrace.app.consumer.campaign.VoucherOffer;
import com.jitrace.app.consumer.verification.FindingShops;
import com.jitrace.app.goods.catalogue.BrandLook;
import com.jitrace.app.goods.catalogue.PresentingBrand;
import java.util.Optional;

/** What a brand adds to the page of one item. */
public record BrandContent(
        BrandLook look,
        Optional<PresentingBrand.Shown> words,
        FindingShops.Shops shops,
        boolean hasHiddenCode,
        Optional<VoucherOffer> offer) {
    public static final BrandContent NONE =
            new BrandContent(BrandLook.PLAIN, Optional.empty(), FindingShops.Shops.NONE, false, Optional.empty());
}
