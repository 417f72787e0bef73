package com.jitrace.pack.luxury;

import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.packfile.BundledFile;
import java.util.Map;

/** The attributes and business steps of pack.json that the Java code names. */
final class LuxuryFields {
    private static final Map<String, String> SETTING_DEFAULTS = Map.of("partners-authorised", "yes");

    static final BundledFile FILE = BundledFile.beside(LuxuryFields.class, SETTING_DEFAULTS);

    static final ProductAttribute CATEGORY = FILE.attribute("category");
    static final ProductAttribute REFERENCE = FILE.attribute("reference");
    static final ProductAttribute MATERIALS = FILE.attribute("materials");
    static final ProductAttribute SIZE = FILE.attribute("size");
    static final ProductAttribute ATELIER = FILE.attribute("atelier");
    static final ProductAttribute EDITION = FILE.attribute("edition");
    static final ProductAttribute CARE = FILE.attribute("care");
    static final ProductAttribute SPECIES = FILE.attribute("species");
    static final ProductAttribute APPENDIX = FILE.attribute("appendix");
    static final ProductAttribute WARRANTY_MONTHS = FILE.attribute("warranty-months");
    static final ProductAttribute SERVICE_MONTHS = FILE.attribute("service-months");
    static final ProductAttribute WORK = FILE.attribute("work");
    static final ProductAttribute PARTS = FILE.attribute("parts");
    static final ProductAttribute CONDITION = FILE.attribute("condition");
    static final ProductAttribute JOB = FILE.attribute("job");
    static final ProductAttribute PARTNERS_AUTHORISED = FILE.attribute("partners-authorised");

    static final BusinessStep REPAIR = FILE.step("repair");
    static final BusinessStep APPRAISE = FILE.step("appraise");

    private LuxuryFields() {}
}
