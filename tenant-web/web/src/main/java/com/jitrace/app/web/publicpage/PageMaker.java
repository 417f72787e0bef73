package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.FindingShops;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.goods.catalogue.BrandColour;
import com.jitrace.app.goods.catalogue.Packs;
import com.jitrace.app.goods.catalogue.PresentingBrand;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Combines a verdict, the brand's own text, its shops and the panels of industry packs into a page. */
@ApplicationScoped
class PageMaker {
    private final Packs packs;
    private final PresentingBrand presenting;
    private final FindingShops shops;

    @Inject
    PageMaker(Packs packs, PresentingBrand presenting, FindingShops shops) {
        this.shops = shops;
        this.packs = packs;
        this.presenting = presenting;
    }

    ItemPage page(Verdict verdict, PageRequest asked) {
        return new ItemPage(
                verdict,
                verdict.item().map(item -> presenting.colour(item.brand())).orElse(BrandColour.PLAIN),
                asked,
                packs.all(),
                verdict.item()
                        .flatMap(item ->
                                presenting.read(item.brand(), asked.language().tag())),
                shops.near(verdict));
    }
}
