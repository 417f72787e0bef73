package com.jitrace.app.web.publicpage;

import com.jitrace.app.goods.catalogue.BrandAppearance;
import org.jspecify.annotations.Nullable;

/**
 * The top of a consumer's page: the brand and the product, on the brand's colour.
 *
 * @param logo its address, or ""
 * @param picture the address of the product's picture, or ""
 * @param product its name, or "" if it is not known
 * @param language of that name, if it is known
 * @param facts one line below the name
 */
public record PageBand(
        BrandAppearance look,
        String logo,
        String brand,
        String picture,
        String product,
        @Nullable String language,
        String facts) {

    /** For a page without a product. */
    public static final PageBand PLAIN = new PageBand(BrandAppearance.PLAIN, "", "JiTrace", "", "", null, "");
}
