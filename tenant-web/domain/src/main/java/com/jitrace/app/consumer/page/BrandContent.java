package com.jitrace.app.consumer.page;

import com.jitrace.app.consumer.campaign.VoucherOffer;
import com.jitrace.app.consumer.verification.AuthorisedShopFinder;
import com.jitrace.app.goods.catalogue.BrandAppearance;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import java.util.Optional;

/** What a brand adds to the page of one item. */
public record BrandContent(
        BrandAppearance look,
        Optional<BrandPresentationService.Shown> words,
        AuthorisedShopFinder.Shops shops,
        boolean hasHiddenCode,
        Optional<VoucherOffer> offer) {
    public static final BrandContent NONE = new BrandContent(
            BrandAppearance.PLAIN, Optional.empty(), AuthorisedShopFinder.Shops.NONE, false, Optional.empty());
}
