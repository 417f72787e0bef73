package com.jitrace.pack.battery;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/** Writes the aspect "performance and durability" of the Battery Pass data model 1.2, in that model's own spelling and units. */
final class BatteryPerformanceWriter {
    private static final int KILO_DIGITS = 3;
    private static final int PERCENT_DECIMALS = 2;

    private BatteryPerformanceWriter() {}

    static void write(PassportValueWriter out) {
        ratings(out.at("batteryTechicalProperties"));
        condition(out.at("batteryCondition"));
    }

    private static void ratings(PassportValueWriter out) {
        power(out.at("originalPowerCapability.0"), "power");
        out.number("power-limit")
                .ifPresent(watts -> out.decimal("ratedMaximumPower", watts.movePointLeft(KILO_DIGITS)));
        percent(out.number("power").map(watts -> watts.movePointLeft(KILO_DIGITS)), out.number("energy"))
                .ifPresent(ratio -> out.decimal("powerCapabilityRatio", ratio));
        resistance(out.at("initialInternalResistance.0"), "resistance", "pack");
        resistance(out.at("initialInternalResistance.1"), "cell-resistance", "cell");
        out.copy("ratedEnergy", "energy");
        out.copy("expectedNumberOfCycles", "cycle-life");
        out.copy("initialSelfDischarge", "self-discharge-new");
        out.copy("roundtripEfficiency", "efficiency");
        out.copy("ratedCapacity", "capacity");
        out.copy("expectedLifetime", "life-years");
        out.copy("nominalVoltage", "voltage");
        out.copy("minimumVoltage", "voltage-min");
        out.copy("maximumVoltage", "voltage-max");
        out.copy("capacityThresholdForExhaustion", "exhaustion");
        out.link("lifetimeReferenceTest", "cycle-test");
        out.copy("cRateLifeCycleTest", "c-rate");
        out.copy("temperatureRangeIdleState", "idle-max");
    }

    private static void condition(PassportValueWriter out) {
        out.copy("energyThroughput", "energy-throughput");
        out.copy("powerFade", "power-fade");
        out.copy("roundTripEfficiencyFade", "efficiency-fade");
        out.copy("roundTripEfficiencyat50PerCentCycleLife", "efficiency-half");
        out.copy("evolutionOfSelfDischarge.evolutionOfSelfDischargeEntityValue", "self-discharge");
        dated(out.at("capacityThroughput"), "capacityThroughputValue", "capacity-throughput");
        dated(out.at("numberOfFullCycles"), "numberOfFullCyclesValue", "cycles");
        dated(out.at("stateOfCertifiedEnergy"), "stateOfCertifiedEnergyValue", "certified-energy");
        dated(out.at("capacityFade"), "capacityFadeValue", "capacity-fade");
        dated(out.at("remainingEnergy"), "remainingEnergyalue", "energy-now");
        dated(out.at("negativeEvents.0"), "negativeEvent", "accidents");
        dated(out.at("currentSelfDischargingRate"), "currentSelfDischargingRateEntity", "self-discharge-now");
        dated(
                out.at("remainingRoundTripEnergyEfficiency"),
                "remainingRoundTripEnergyEfficiencyValue",
                "efficiency-now");
        dated(out.at("stateOfCharge"), "stateOfChargeValue", "charge");
        dated(out.at("internalResistanceIncrease.0"), "internalResistanceIncreaseValue", "resistance-increase");
        out.value("resistance-increase")
                .ifPresent(value -> out.text("internalResistanceIncrease.0.batteryComponent", "pack"));
        dated(out.at("temperatureInformation"), "timeExtremeHighTemp", "too-hot");
        out.copy("temperatureInformation.timeExtremeLowTemp", "too-cold");
        out.copy("temperatureInformation.timeExtremeHighTempCharging", "charged-too-hot");
        out.copy("temperatureInformation.timeExtremeLowTempCharging", "charged-too-cold");
        remaining(out);
    }

    private static void remaining(PassportValueWriter out) {
        String updated = out.passport().updated().toString();
        out.number("capacity-now")
                .flatMap(ampereHours -> out.number("voltage").map(ampereHours::multiply))
                .ifPresent(wattHours -> {
                    out.decimal("remainingCapacity.remainingCapacityValue", wattHours.movePointLeft(KILO_DIGITS));
                    out.text("remainingCapacity.lastUpdate", updated);
                });
        out.value("power-now").ifPresent(watts -> {
            PassportValueWriter entry = out.at("remainingPowerCapability.0");
            power(entry.at("remainingPowerCapabilityValue"), "power-now");
            entry.text("remainingPowerCapabilityValue.rPCLastUpdated", updated);
            entry.text("lastUpdate", updated);
        });
    }

    /** The model counts power in percent and does not say of what; we take the permitted maximum. */
    private static void power(PassportValueWriter out, String field) {
        percent(out.number(field), out.number("power-limit")).ifPresent(share -> {
            out.decimal("powerCapabilityAt", share);
            out.copy("atSoC", "power-charge");
        });
    }

    private static Optional<BigDecimal> percent(Optional<BigDecimal> part, Optional<BigDecimal> whole) {
        return whole.filter(all -> all.signum() > 0)
                .flatMap(all ->
                        part.map(some -> some.movePointRight(2).divide(all, PERCENT_DECIMALS, RoundingMode.HALF_UP)));
    }

    private static void resistance(PassportValueWriter out, String field, String component) {
        out.copy("ohmicResistance", field);
        out.value(field).ifPresent(value -> out.text("batteryComponent", component));
    }

    private static void dated(PassportValueWriter out, String name, String field) {
        out.copy(name, field);
        out.value(field)
                .ifPresent(
                        value -> out.text("lastUpdate", out.passport().updated().toString()));
    }
}
