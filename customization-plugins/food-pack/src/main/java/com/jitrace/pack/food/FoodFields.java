package com.jitrace.pack.food;

import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.packfile.BundledFile;
import java.util.Map;

/** The attributes and business steps of pack.json that the Java code names. */
final class FoodFields {
    private static final Map<String, String> SETTING_DEFAULTS = Map.of("us-market", "no", "document-required", "no");

    static final BundledFile FILE = BundledFile.beside(FoodFields.class, SETTING_DEFAULTS);

    static final ProductAttribute INGREDIENTS = FILE.attribute("ingredients");
    static final ProductAttribute ALLERGENS = FILE.attribute("allergens");
    static final ProductAttribute NET_QUANTITY = FILE.attribute("net-quantity");
    static final ProductAttribute ORIGIN = FILE.attribute("origin");
    static final ProductAttribute LICENCE = FILE.attribute("licence");
    static final ProductAttribute STORAGE_MIN = FILE.attribute("storage-min");
    static final ProductAttribute STORAGE_MAX = FILE.attribute("storage-max");
    static final ProductAttribute LOT_SOURCE = FILE.attribute("lot-source");
    static final ProductAttribute HARVESTED_ON = FILE.attribute("harvested-on");
    static final ProductAttribute HARVEST_AREA = FILE.attribute("harvest-area");
    static final ProductAttribute DOCUMENT = FILE.attribute("document");
    static final ProductAttribute TEMPERATURE = FILE.attribute("temperature");
    static final ProductAttribute MINUTES_OUTSIDE = FILE.attribute("minutes-outside");
    static final ProductAttribute RESULT = FILE.attribute("result");
    static final ProductAttribute TOLERANCE = FILE.attribute("tolerance");

    static final BusinessStep COOL = FILE.step("cool");
    static final BusinessStep MEASURE = FILE.step("measure");
    static final BusinessStep INSPECT = FILE.step("inspect");

    private FoodFields() {}
}
