package com.jitrace.pack.battery;

import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Unit;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.packfile.BundledFile;

/** The attributes and business steps of pack.json that the Java code names, and the kinds of values in the passport. */
final class BatteryFields {
    static final String EV = "EVBattery";
    static final String LMT = "LMTBattery";
    static final String INDUSTRIAL = "IndustrialBattery";
    static final String STATIONARY = "StationaryBattery";

    static final Unit KILOGRAM = new Unit("KGM", "kg");
    static final Unit CARBON = new Unit("KGM", "kg CO₂e/kWh");
    static final Unit AMPERE_HOUR = new Unit("AMH", "Ah");
    static final Unit KILOWATT_HOUR = new Unit("KWH", "kWh");
    static final Unit VOLT = new Unit("VLT", "V");
    static final Unit WATT = new Unit("WTT", "W");
    static final Unit OHM = new Unit("OHM", "Ω");
    static final Unit PERCENT = new Unit("P1", "%");
    static final Unit YEAR = new Unit("ANN", "a");
    static final Unit MINUTE = new Unit("MIN", "min");

    static final BundledFile FILE = BundledFile.beside(BatteryFields.class);

    static final ProductAttribute CATEGORY = FILE.attribute("category");
    static final ProductAttribute CHEMISTRY = FILE.attribute("chemistry");
    static final ProductAttribute CAPACITY = FILE.attribute("capacity");
    static final ProductAttribute ENERGY = FILE.attribute("energy");
    static final ProductAttribute RECHARGEABLE = FILE.attribute("rechargeable");
    static final ProductAttribute CADMIUM = FILE.attribute("cadmium");
    static final ProductAttribute LEAD = FILE.attribute("lead");
    static final ProductAttribute EU_MARKET = FILE.attribute("eu-market");
    static final ProductAttribute RESULT = FILE.attribute("result");
    static final ProductAttribute SUCCESSOR = FILE.attribute("successor");
    static final ProductAttribute STRICT = FILE.attribute("strict");
    static final ProductAttribute STATUS =
            of("status", ValueType.Choice.of("Original", "Repurposed", "Reused", "Remanufactured", "Waste"));

    // Steps carry no measured values: everybody reads an item's steps, and its state of health is not public.
    static final BusinessStep INSPECT = FILE.step("inspect");
    static final BusinessStep REPURPOSE = FILE.step("repurpose");
    static final BusinessStep COLLECT = FILE.step("collect");
    static final BusinessStep RECYCLE = FILE.step("recycle");

    private BatteryFields() {}

    static ProductAttribute text(String id) {
        return of(id, ValueType.Text.upTo(ValueType.CHARS_MAX));
    }

    static ProductAttribute link(String id) {
        return of(id, new ValueType.Text(500, "https://\\S+"));
    }

    static ProductAttribute country(String id) {
        return of(id, new ValueType.Text(2, "[A-Z]{2}"));
    }

    static ProductAttribute month(String id) {
        return of(id, new ValueType.Text(10, "20\\d\\d-(0[1-9]|1[0-2])(-(0[1-9]|[12]\\d|3[01]))?"));
    }

    static ProductAttribute number(String id) {
        return of(id, ValueType.Decimal.between("0", "100000000", 6));
    }

    static ProductAttribute count(String id) {
        return of(id, new ValueType.WholeNumber(0, 1_000_000));
    }

    static ProductAttribute share(String id) {
        return of(id, ValueType.Decimal.between("0", "100", 3)).in(PERCENT);
    }

    static ProductAttribute temperature(String id) {
        return of(id, ValueType.Decimal.between("-100", "400", 1)).in(new Unit("CEL", "°C"));
    }

    private static ProductAttribute of(String id, ValueType type) {
        return ProductAttribute.optional(id, "field." + id, type);
    }
}
