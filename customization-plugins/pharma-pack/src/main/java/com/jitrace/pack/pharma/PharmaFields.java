package com.jitrace.pack.pharma;

import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.packfile.BundledFile;
import java.util.Map;

/** The attributes and business steps of pack.json that the Java code names. */
final class PharmaFields {
    /** Delegated Regulation (EU) 2016/161, Article 13. */
    private static final Map<String, String> SETTING_DEFAULTS = Map.of("undo-days", "10");

    static final BundledFile FILE = BundledFile.beside(PharmaFields.class, SETTING_DEFAULTS);

    static final ProductAttribute SUBSTANCE = FILE.attribute("substance");
    static final ProductAttribute STRENGTH = FILE.attribute("strength");
    static final ProductAttribute FORM = FILE.attribute("form");
    static final ProductAttribute PACK_SIZE = FILE.attribute("pack-size");
    static final ProductAttribute NATIONAL_NUMBER = FILE.attribute("national-number");
    static final ProductAttribute AUTHORISATION = FILE.attribute("authorisation");
    static final ProductAttribute HOLDER = FILE.attribute("holder");
    static final ProductAttribute STORAGE_MIN = FILE.attribute("storage-min");
    static final ProductAttribute STORAGE_MAX = FILE.attribute("storage-max");
    static final ProductAttribute LEAFLET = FILE.attribute("leaflet");
    static final ProductAttribute SITE = FILE.attribute("site");
    static final ProductAttribute ORDER = FILE.attribute("order");
    static final ProductAttribute LOWEST = FILE.attribute("lowest");
    static final ProductAttribute HIGHEST = FILE.attribute("highest");
    static final ProductAttribute HANDED_OVER = FILE.attribute("handed-over");
    static final ProductAttribute RESULT = FILE.attribute("result");
    static final ProductAttribute BASIS = FILE.attribute("basis");

    static final BusinessStep LOG = FILE.step("log");
    static final BusinessStep ASSESS = FILE.step("assess");

    private PharmaFields() {}
}
