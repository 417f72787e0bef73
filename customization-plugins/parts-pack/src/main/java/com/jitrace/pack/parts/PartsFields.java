package com.jitrace.pack.parts;

import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.packfile.BundledFile;

/** The attributes and business steps of pack.json that the Java code names. */
final class PartsFields {
    static final BundledFile FILE = BundledFile.beside(PartsFields.class);

    static final ProductAttribute PART_NUMBER = FILE.attribute("part-number");
    static final ProductAttribute REVISION = FILE.attribute("revision");
    static final ProductAttribute SAFETY_CLASS = FILE.attribute("safety-class");
    static final ProductAttribute APPROVAL = FILE.attribute("approval");
    static final ProductAttribute INTERIM_UNTIL = FILE.attribute("interim-until");
    static final ProductAttribute TRACEABILITY_LEVEL = FILE.attribute("traceability-level");
    static final ProductAttribute MSL = FILE.attribute("msl");
    static final ProductAttribute TORQUE_MIN = FILE.attribute("torque-min");
    static final ProductAttribute TORQUE_MAX = FILE.attribute("torque-max");
    static final ProductAttribute DATE_CODE = FILE.attribute("date-code");
    static final ProductAttribute HEAT = FILE.attribute("heat");
    static final ProductAttribute RESULT = FILE.attribute("result");
    static final ProductAttribute TORQUE = FILE.attribute("torque");
    static final ProductAttribute CONCERN = FILE.attribute("concern");
    static final ProductAttribute EVIDENCE = FILE.attribute("evidence");
    static final ProductAttribute SOURCE = FILE.attribute("source");
    static final ProductAttribute AGE_MONTHS = FILE.attribute("age-months");

    static final BusinessStep TEST = FILE.step("test");
    static final BusinessStep OPEN_BAG = FILE.step("open-bag");
    static final BusinessStep BAKE = FILE.step("bake");
    static final BusinessStep HOLD = FILE.step("hold");
    static final BusinessStep CLEAR = FILE.step("clear");

    private PartsFields() {}
}
