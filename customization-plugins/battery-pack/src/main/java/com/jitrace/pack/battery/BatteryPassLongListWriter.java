package com.jitrace.pack.battery;

import com.jitrace.spi.PassportView;
import com.jitrace.spi.Values;
import java.util.List;
import java.util.Locale;

/** Writes the flat form of the BatteryPass-Ready long list 1.3, with the names of OpenEPCIS's schema for it. */
final class BatteryPassLongListWriter {
    private static final int YEAR_AND_MONTH_CHARS = 7;

    private BatteryPassLongListWriter() {}

    static void write(PassportValueWriter out) {
        identity(out);
        conformity(out);
        materials(out);
        ratings(out);
        condition(out);
    }

    static String status(PassportView passport) {
        return passport.archived() ? "Archived" : "Active";
    }

    static String granularity(PassportView passport) {
        return switch (passport.granularity()) {
            case "model" -> "ModelLevel";
            case "batch" -> "BatchLevel";
            default -> "ItemLevel";
        };
    }

    private static void identity(PassportValueWriter out) {
        out.text("dppSchemaVersion", "1.3");
        out.text("dppStatus", status(out.passport()));
        out.text("dppGranularity", granularity(out.passport()));
        out.text("dateTimeOfLatestUpdate", out.passport().updated().toString());
        out.text("batteryPassportIdentifier", out.passport().id());
        out.text("batteryIdentifier", out.passport().productId());
        out.copy("batteryModelIdentifier", "model");
        out.copy("batterySerialNumber", "serial");
        out.copy("economicOperatorIdentifier", "operator-id");
        out.copy("manufacturerIdentifier", "maker-id");
        out.copy("facilityIdentifier", "plant-id");
        company(out.at("economicOperatorInformation"), "operator");
        company(out.at("manufacturerInformation"), "maker");
        out.copy("manufacturerInformation.address.addressLocality", "maker-city");
        out.copy("hasManufacturingPlace.0", "plant-city");
        out.copy("hasManufacturingPlace.1", "plant-country");
        month(out, "manufacturingDate", "made");
        month(out, "puttingIntoService", "in-service");
        month(out, "warrantyPeriod", "warranty-end");
        out.value("category").ifPresent(id -> out.text("batteryCategory", BatteryPassAspectWriter.category(id)));
        out.quantity("hasBatteryMass", "mass");
        out.copy("batteryStatus", "status");
    }

    private static void company(PassportValueWriter out, String who) {
        out.copy("organizationName", who);
        out.copy("address.streetAddress", who + "-street");
        out.copy("address.postalCode", who + "-postcode");
        out.copy("address.countryCode", who + "-country");
    }

    private static void month(PassportValueWriter out, String path, String field) {
        out.value(field).ifPresent(day -> out.text(path, day.substring(0, YEAR_AND_MONTH_CHARS)));
    }

    private static void conformity(PassportValueWriter out) {
        Values values = out.passport().values();
        if (values.has(BatteryFields.CADMIUM) && values.has(BatteryFields.LEAD)) {
            String symbols = (values.is(BatteryFields.CADMIUM, "yes") ? "Cd " : "")
                    + (values.is(BatteryFields.LEAD, "yes") ? "Pb" : "");
            out.text("symbolsForCadmiumAndLead", symbols.isEmpty() ? "n.a." : symbols.strip());
        }
        out.copy("separateCollectionSymbol", "collection-symbol");
        out.copy("carbonFootprintLabel", "carbon-label");
        out.copy("extinguishingAgent", "extinguishing");
        out.copy("meaningOfLabelsAndSymbols", "label-meaning");
        out.copy("hasEuDeclarationOfConformity", "declaration");
        out.copy("resultsOfTestReportsProvingCompliance", "test-results");
        out.copy("batteryCarbonFootprintPerFunctionalUnit", "carbon");
        out.copy("contributionOfRawMaterialAcquisitionAndPreProcessingLifecycleStage", "carbon-materials");
        out.copy("contributionOfMainProductProductionLifecycleStage", "carbon-production");
        out.copy("contributionOfDistributionLifecycleStage", "carbon-distribution");
        out.copy("contributionOfEndOfLifeAndRecyclingLifecycleStage", "carbon-recycling");
        out.copy("hasCarbonFootprintPerformanceClass", "carbon-class");
        out.copy("webLinkToPublicCarbonFootprintStudy", "carbon-study");
        out.copy("informationOfDueDiligenceReport", "sourcing");
        out.copy("informationOnTheRoleOfEndUsersInContributingToWastePrevention", "waste-prevention");
        out.copy(
                "informationOnTheRoleOfEndUsersInContributingToTheSeparateCollectionOfWasteBatteries",
                "separate-collection");
        out.copy("informationOnBatteryCollection", "collection");
    }

    private static void materials(PassportValueWriter out) {
        out.copy("hasBatteryChemistry.shortName", "chemistry");
        out.copy("hasBatteryChemistry.clearName", "chemistry-name");
        out.copy("criticalRawMaterials", "critical-materials");
        // the schema's name is cut short: the attribute covers anode and electrolyte too
        out.copy("materialsUsedInCathode.0", "cathode");
        out.copy("materialsUsedInCathode.1", "anode");
        out.copy("materialsUsedInCathode.2", "electrolyte");
        out.list("hasHazardousSubstances[].name", "hazardous");
        out.copy("impactOfSubstancesOnEnvironment", "substance-impact");
        out.list(
                "dismantlingInformationManualsForTheRemovalAndTheDisassemblyOfTheBatteryPack[].documentUrl",
                "dismantling");
        out.list("partNumbersForComponents[]", "part-numbers");
        out.list("informationOnSourcesOfSpareParts[].email", "spare-sources");
        out.copy("safetyMeasures", "safety");
        for (String metal : List.of("Nickel", "Cobalt", "Lithium")) {
            out.quantity("preConsumerRecycled" + metal + "Share", "pre-consumer-" + metal.toLowerCase(Locale.ROOT));
            out.quantity("postConsumerRecycled" + metal + "Share", "post-consumer-" + metal.toLowerCase(Locale.ROOT));
        }
        out.quantity("recycledLeadShare", "recycled-lead");
        out.quantity("renewableContentShare", "renewable");
    }

    private static void ratings(PassportValueWriter out) {
        out.quantity("hasRatedCapacity", "capacity");
        out.quantity("hasMinimumVoltage", "voltage-min");
        out.quantity("hasMaximumVoltage", "voltage-max");
        out.quantity("hasNominalVoltage", "voltage");
        out.quantity("hasOriginalPowerCapability", "power");
        out.quantity("hasMaximumPermittedBatteryPower", "power-limit");
        out.quantity("initialRoundTripEnergyEfficiency", "efficiency");
        out.quantity("roundTripEnergyEfficiencyAt50PercentOfCycleLife", "efficiency-half");
        out.quantity("initialSelfDischargeRate", "self-discharge-new");
        out.quantity("initialInternalResistanceOfBatteryCellAndPack", "resistance");
        out.copy("expectedLifetimeInCalendarYears", "life-years");
        out.copy("expectedLifetimeNumberOfChargeDischargeCycles", "cycle-life");
        out.copy("cycleLifeReferenceTest", "cycle-test");
        out.copy("cRateOfRelevantCycleLifeTest", "c-rate");
        out.quantity("capacityThresholdForExhaustion", "exhaustion");
        out.quantity("temperatureRangeIdleStateLowerBoundary", "idle-min");
        out.quantity("temperatureRangeIdleStateUpperBoundary", "idle-max");
    }

    private static void condition(PassportValueWriter out) {
        out.quantity("hasRemainingCapacity", "capacity-now");
        out.quantity("hasCapacityFade", "capacity-fade");
        out.quantity("remainingUsableBatteryEnergy", "energy-now");
        out.quantity("hasStateOfCertifiedEnergy", "certified-energy");
        out.quantity("hasStateOfCharge", "charge");
        out.quantity("hasRemainingPowerCapability", "power-now");
        out.quantity("hasPowerFade", "power-fade");
        out.quantity("remainingRoundTripEnergyEfficiency", "efficiency-now");
        out.quantity("energyRoundTripEfficiencyFade", "efficiency-fade");
        out.quantity("currentSelfDischargeRate", "self-discharge-now");
        out.quantity("evolutionOfSelfDischargeRates", "self-discharge");
        out.quantity("internalResistanceIncreaseOfPack", "resistance-increase");
        out.copy("numberOfFullChargingAndDischargingCycles", "cycles");
        out.quantity("hasEnergyThroughput", "energy-throughput");
        out.quantity("hasCapacityThroughput", "capacity-throughput");
        out.copy("temperatureInformation", "temperatures");
        out.quantity("timeSpentInExtremeTemperaturesAboveBoundary", "too-hot");
        out.quantity("timeSpentInExtremeTemperaturesBelowBoundary", "too-cold");
        out.quantity("timeSpentChargingDuringExtremeTemperaturesAboveBoundary", "charged-too-hot");
        out.quantity("timeSpentChargingDuringExtremeTemperaturesBelowBoundary", "charged-too-cold");
        out.copy("numberOfDeepDischargeEvents", "deep-discharges");
        out.copy("informationOnAccidents", "accidents");
    }
}
