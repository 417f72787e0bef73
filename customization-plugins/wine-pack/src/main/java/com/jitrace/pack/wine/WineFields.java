package com.jitrace.pack.wine;

import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.packfile.BundledFile;
import java.util.List;

/** The attributes and business steps of pack.json that the Java code names. */
final class WineFields {
    static final BundledFile FILE = BundledFile.beside(WineFields.class);

    static final ProductAttribute KIND = FILE.attribute("kind");
    static final ProductAttribute ALCOHOL = FILE.attribute("alcohol");
    static final ProductAttribute VOLUME = FILE.attribute("volume");
    static final ProductAttribute VINTAGE = FILE.attribute("vintage");
    static final ProductAttribute APPELLATION = FILE.attribute("appellation");
    static final ProductAttribute GRAPES = FILE.attribute("grapes");
    static final ProductAttribute BOTTLED_ON = FILE.attribute("bottled-on");
    static final ProductAttribute SULPHITES = FILE.attribute("sulphites");
    static final ProductAttribute EGG = FILE.attribute("egg");
    static final ProductAttribute MILK = FILE.attribute("milk");
    static final ProductAttribute BOTTLER = FILE.attribute("bottler");
    static final ProductAttribute INGREDIENTS = FILE.attribute("ingredients");
    static final ProductAttribute ENERGY_KJ = FILE.attribute("energy-kj");
    static final ProductAttribute ENERGY_KCAL = FILE.attribute("energy-kcal");
    static final ProductAttribute FAT = FILE.attribute("fat");
    static final ProductAttribute SATURATES = FILE.attribute("saturates");
    static final ProductAttribute CARBOHYDRATE = FILE.attribute("carbohydrate");
    static final ProductAttribute SUGARS = FILE.attribute("sugars");
    static final ProductAttribute PROTEIN = FILE.attribute("protein");
    static final ProductAttribute SALT = FILE.attribute("salt");
    static final ProductAttribute DECLARATION = FILE.attribute("declaration");
    static final ProductAttribute DRINK_UNTIL = FILE.attribute("drink-until");
    static final ProductAttribute AROMA = FILE.attribute("aroma");
    static final ProductAttribute PROCESS = FILE.attribute("process");
    static final ProductAttribute STANDARD = FILE.attribute("standard");
    static final ProductAttribute LICENCE = FILE.attribute("licence");
    static final ProductAttribute VESSEL = FILE.attribute("vessel");
    static final ProductAttribute MARKETS = FILE.attribute("markets");
    static final ProductAttribute EXCISE = FILE.attribute("excise");
    static final ProductAttribute TEMPERATURE = FILE.attribute("temperature");
    static final ProductAttribute HOURS = FILE.attribute("hours");
    static final ProductAttribute WARM_ABOVE = FILE.attribute("warm-above");

    static final BusinessStep STORE = FILE.step("store");
    static final BusinessStep OPEN = FILE.step("open");

    static final List<ProductAttribute> NUTRIENTS = List.of(FAT, SATURATES, CARBOHYDRATE, SUGARS, PROTEIN, SALT);

    private WineFields() {}
}
