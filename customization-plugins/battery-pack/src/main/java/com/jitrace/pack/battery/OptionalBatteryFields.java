package com.jitrace.pack.battery;

import static com.jitrace.pack.battery.BatteryFields.AMPERE_HOUR;
import static com.jitrace.pack.battery.BatteryFields.CARBON;
import static com.jitrace.pack.battery.BatteryFields.KILOWATT_HOUR;
import static com.jitrace.pack.battery.BatteryFields.MINUTE;
import static com.jitrace.pack.battery.BatteryFields.count;
import static com.jitrace.pack.battery.BatteryFields.country;
import static com.jitrace.pack.battery.BatteryFields.link;
import static com.jitrace.pack.battery.BatteryFields.month;
import static com.jitrace.pack.battery.BatteryFields.number;
import static com.jitrace.pack.battery.BatteryFields.share;
import static com.jitrace.pack.battery.BatteryFields.text;

import com.jitrace.spi.PassportField;
import com.jitrace.spi.PassportField.Access;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.ValueType;
import java.util.List;

/** Optional fields that the schemas of Battery Pass ask for beyond the Commission's guidance. */
final class OptionalBatteryFields {
    private static final String WORDS = "[^|;； ][^|;；]*+";
    private static final String NUMBER = "\\d{1,9}(?:\\.\\d{1,6})?";
    private static final String CAS_NUMBER = "\\d{2,7}-\\d\\d-\\d";
    private static final String HAZARD_CLASS = "(?:AcuteToxicity|SkinCorrosionOrIrritation|EyeDamageOrIrritation)";
    private static final String MAIL_ADDRESS = "[\\w.-]++@[\\w.-]+\\.[A-Za-z]{2,}";
    private static final String LINK = "https://[^|;； ]++";

    static final List<PassportField> ALL = List.of(
            open(text("maker-id"), "manufacturerIdentifier").alsoAt("manufacturerInformation.identifier"),
            open(text("operator-street"), "hasOperatorInformation.address.streetAddress")
                    .alsoAt("operatorInformation.postalAddress.streetAddress"),
            open(text("operator-postcode"), "hasOperatorInformation.address.postalCode")
                    .alsoAt("operatorInformation.postalAddress.postalCode"),
            open(country("operator-country"), "hasOperatorInformation.address.addressCountry.countryCode"),
            open(text("plant-street"), "hasManufacturingPlace.address.streetAddress")
                    .alsoAt("manufacturingPlace.streetAddress"),
            open(text("plant-postcode"), "hasManufacturingPlace.address.postalCode")
                    .alsoAt("manufacturingPlace.postalCode"),
            open(month("warranty-end"), "warrantyPeriod"),
            open(text("chemistry-name"), "hasBatteryChemistry.clearName").alsoAt("hasBatteryChemistry.name"),
            open(text("substance-impact"), "impactOfSubstancesOnEnvironment"),
            open(link("carbon-label"), "carbonFootprintLabel"),
            open(text("label-meaning"), "meaningOfLabelsAndSymbols"),
            open(
                            number("carbon-materials").in(CARBON),
                            "hasCarbonFootprintDeclaration.hasCarbonFootprintRawMaterialExtraction.value")
                    .alsoAt("contributionOfRawMaterialAcquisitionAndPreProcessingLifecycleStage"),
            open(
                            number("carbon-production").in(CARBON),
                            "hasCarbonFootprintDeclaration.hasCarbonFootprintProduction.value")
                    .alsoAt("contributionOfMainProductProductionLifecycleStage"),
            open(
                            number("carbon-distribution").in(CARBON),
                            "hasCarbonFootprintDeclaration.hasCarbonFootprintDistribution.value")
                    .alsoAt("contributionOfDistributionLifecycleStage"),
            open(
                            number("carbon-recycling").in(CARBON),
                            "hasCarbonFootprintDeclaration.hasCarbonFootprintRecycling.value")
                    .alsoAt("contributionOfEndOfLifeAndRecyclingLifecycleStage"),
            open(share("pre-consumer-cobalt"), "hasRecycledContent.cobaltPreConsumerShare"),
            open(share("post-consumer-cobalt"), "hasRecycledContent.cobaltPostConsumerShare"),
            open(share("pre-consumer-lithium"), "hasRecycledContent.lithiumPreConsumerShare"),
            open(share("post-consumer-lithium"), "hasRecycledContent.lithiumPostConsumerShare"),
            open(share("pre-consumer-nickel"), "hasRecycledContent.nickelPreConsumerShare"),
            open(share("post-consumer-nickel"), "hasRecycledContent.nickelPostConsumerShare"),
            open(share("pre-consumer-lead"), "hasRecycledContent.leadPreConsumerShare"),
            open(share("post-consumer-lead"), "hasRecycledContent.leadPostConsumerShare"),
            open(link("separate-collection"), "hasEndOfLifeInfo.separateCollection")
                    .alsoAt("informationOnTheRoleOfEndUsersInContributingToTheSeparateCollectionOfWasteBatteries"),
            open(share("power-charge"), "stateOfChargeOfPowerTest"),
            ofUse(month("in-service"), "puttingIntoService"),
            ofUse(number("energy-throughput").in(KILOWATT_HOUR), "hasEnergyThroughput.value")
                    .alsoAt("batteryCondition.energyThroughput"),
            ofUse(number("capacity-throughput").in(AMPERE_HOUR), "hasCapacityThroughput.value")
                    .alsoAt("batteryCondition.capacityThroughput.capacityThroughputValue"),
            ofUse(text("temperatures"), "temperatureInformation"),
            ofUse(number("charged-too-hot").in(MINUTE), "timeSpentChargingDuringExtremeTemperaturesAboveBoundary")
                    .alsoAt("batteryCondition.temperatureInformation.timeExtremeHighTempCharging"),
            ofUse(number("charged-too-cold").in(MINUTE), "timeSpentChargingDuringExtremeTemperaturesBelowBoundary")
                    .alsoAt("batteryCondition.temperatureInformation.timeExtremeLowTempCharging"),
            ofUse(count("deep-discharges"), "numberOfDeepDischargeEvents"),
            ofUse(share("self-discharge-new"), "initialSelfDischargeRate")
                    .alsoAt("batteryTechicalProperties.initialSelfDischarge"),
            ofUse(share("self-discharge-now"), "currentSelfDischargeRate"),
            table("material-table", "materialTable[]", WORDS, CAS_NUMBER, WORDS, NUMBER, "(?:yes|no)"),
            table("substance-table", "substanceTable[]", WORDS, CAS_NUMBER, WORDS, NUMBER, HAZARD_CLASS, WORDS),
            table("spare-table", "sparePartTable[]", WORDS, WORDS, WORDS, WORDS, WORDS, "[A-Z]{2}", MAIL_ADDRESS, LINK),
            table("manual-table", "manualTable[]", LINK, WORDS));

    private OptionalBatteryFields() {}

    private static PassportField open(ProductAttribute attribute, String path) {
        return PassportField.of(attribute, Access.PUBLIC, path, "");
    }

    /** Closed like point 4 of Annex XIII. */
    private static PassportField ofUse(ProductAttribute attribute, String path) {
        return PassportField.of(attribute, Access.LEGITIMATE_INTEREST, path, "");
    }

    /** Rows with bars between their cells; closed like point 2 of Annex XIII. */
    private static PassportField table(String id, String path, String... cells) {
        String rows = "(?: *+" + String.join(" *+\\| *+", cells) + " *+(?:[;；]|$))++";
        return PassportField.of(
                ProductAttribute.optional(id, "field." + id, new ValueType.Text(ValueType.CHARS_MAX, rows)),
                Access.RESTRICTED,
                path,
                "");
    }
}
