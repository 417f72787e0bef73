package com.jitrace.pack.battery;

import static com.jitrace.pack.battery.BatteryFields.AMPERE_HOUR;
import static com.jitrace.pack.battery.BatteryFields.CADMIUM;
import static com.jitrace.pack.battery.BatteryFields.CAPACITY;
import static com.jitrace.pack.battery.BatteryFields.CARBON;
import static com.jitrace.pack.battery.BatteryFields.CATEGORY;
import static com.jitrace.pack.battery.BatteryFields.CHEMISTRY;
import static com.jitrace.pack.battery.BatteryFields.ENERGY;
import static com.jitrace.pack.battery.BatteryFields.EV;
import static com.jitrace.pack.battery.BatteryFields.INDUSTRIAL;
import static com.jitrace.pack.battery.BatteryFields.KILOGRAM;
import static com.jitrace.pack.battery.BatteryFields.KILOWATT_HOUR;
import static com.jitrace.pack.battery.BatteryFields.LEAD;
import static com.jitrace.pack.battery.BatteryFields.LMT;
import static com.jitrace.pack.battery.BatteryFields.MINUTE;
import static com.jitrace.pack.battery.BatteryFields.OHM;
import static com.jitrace.pack.battery.BatteryFields.PERCENT;
import static com.jitrace.pack.battery.BatteryFields.STATIONARY;
import static com.jitrace.pack.battery.BatteryFields.STATUS;
import static com.jitrace.pack.battery.BatteryFields.VOLT;
import static com.jitrace.pack.battery.BatteryFields.WATT;
import static com.jitrace.pack.battery.BatteryFields.YEAR;
import static com.jitrace.pack.battery.BatteryFields.count;
import static com.jitrace.pack.battery.BatteryFields.country;
import static com.jitrace.pack.battery.BatteryFields.link;
import static com.jitrace.pack.battery.BatteryFields.month;
import static com.jitrace.pack.battery.BatteryFields.number;
import static com.jitrace.pack.battery.BatteryFields.share;
import static com.jitrace.pack.battery.BatteryFields.temperature;
import static com.jitrace.pack.battery.BatteryFields.text;

import com.jitrace.spi.PassportField;
import com.jitrace.spi.PassportField.Access;
import com.jitrace.spi.PassportType;
import com.jitrace.spi.PassportType.Chapter;
import com.jitrace.spi.PassportType.NotAbove;
import com.jitrace.spi.ProductAttribute;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The battery passport of Annex XIII. What is required follows version 1.0 of the Commission's guidance on its data points, and the paths follow
 * OpenEPCIS's battery vocabulary where that has a term.
 */
final class BatteryPassport {
    private static final Set<String> ALL = Set.of(EV, LMT, INDUSTRIAL, STATIONARY);
    private static final Set<String> VEHICLES = Set.of(EV, LMT);
    private static final String SPECS = "hasTechnicalSpecifications.";

    private static final List<PassportField> IDENTITY = List.of(
            open("Annex VI A(2)", CATEGORY, "batteryCategory").neededBy(ALL).alsoAt("category"),
            open("Annex VI A(2)", text("model"), "batteryModelIdentifier").neededBy(ALL),
            open("Annex VI A(2)", text("serial"), "batterySerialNumber")
                    .onlyForItems()
                    .alsoAt("hasSerialNumber"),
            open("Art. 77(3)", text("operator-id"), "economicOperatorId")
                    .neededBy(ALL)
                    .alsoAt("operatorIdentifier", "hasOperatorInformation.globalLocationNumber"),
            open("Art. 77(3)", text("operator"), "hasOperatorInformation.organizationName")
                    .neededBy(ALL)
                    .alsoAt("economicOperatorInformation.organizationName"),
            open("Annex VI A(1)", text("maker"), "manufacturer.organizationName")
                    .neededBy(ALL)
                    .alsoAt("manufacturerInformation.organizationName"),
            open("Annex VI A(1)", text("maker-street"), "manufacturer.address.streetAddress")
                    .neededBy(ALL)
                    .alsoAt("manufacturerInformation.address.streetAddress"),
            open("Annex VI A(1)", text("maker-postcode"), "manufacturer.address.postalCode")
                    .alsoAt("manufacturerInformation.address.postalCode"),
            open("Annex VI A(1)", text("maker-city"), "manufacturer.address.addressLocality")
                    .neededBy(ALL),
            open("Annex VI A(1)", country("maker-country"), "manufacturer.address.addressCountry.countryCode")
                    .neededBy(ALL)
                    .alsoAt("manufacturerInformation.address.countryCode"),
            open("Annex VI A(1)", text("maker-email"), "manufacturer.contactPoint.email"),
            open("Annex VI A(1)", link("maker-web"), "manufacturer.contactPoint.url"),
            open("Annex VI A(3)", text("plant-id"), "facilityId")
                    .alsoAt("facilityIdentifier", "hasManufacturingPlace.globalLocationNumber"),
            open("Annex VI A(3)", text("plant-city"), "hasManufacturingPlace.address.addressLocality")
                    .neededBy(ALL),
            open("Annex VI A(3)", country("plant-country"), "hasManufacturingPlace.address.addressCountry.countryCode")
                    .neededBy(ALL),
            open("Annex VI A(4)", month("made"), "productionDate").neededBy(ALL).alsoAt("manufacturingDate"),
            open("Annex VI A(5)", number("mass").in(KILOGRAM), "hasBatteryMass.value")
                    .neededBy(ALL)
                    .alsoAt("netWeight"),
            open("Art. 77(7)", text("predecessors"), "previousPassports[]").onlyForItems(),
            open("Art. 77(10)", text("registration"), "registrationId").onlyForItems());

    private static final List<PassportField> MATERIALS = List.of(
            open("Annex VI A(7)", CHEMISTRY, "hasBatteryChemistry.shortName")
                    .neededBy(ALL)
                    .alsoAt("hasBatteryChemistry.alternateName"),
            open("Annex VI A(8)", text("hazardous"), "hasHazardousSubstances[].substanceName")
                    .neededBy(ALL)
                    .alsoAt("hasHazardousSubstances.name", "hasHazardousSubstances.documentTitle"),
            open("Annex VI A(9)", text("extinguishing"), "hasEndOfLifeInfo.extinguishingAgent")
                    .neededBy(ALL)
                    .alsoAt("extinguishingAgent"),
            open("Annex VI A(10)", text("critical-materials"), "criticalRawMaterialsStatement")
                    .neededBy(ALL),
            annex("2(a)", text("cathode"), "hasBatteryChemistry.cathodeActiveMaterial")
                    .neededBy(ALL),
            annex("2(a)", text("anode"), "hasBatteryChemistry.anodeActiveMaterial")
                    .neededBy(ALL),
            annex("2(a)", text("electrolyte"), "hasBatteryChemistry.electrolyteType")
                    .neededBy(ALL)
                    .alsoAt("hasBatteryChemistry.electrolyteComposition"),
            annex("2(a)", text("composition"), "hasMaterialComposition[].materialName")
                    .alsoAt(
                            "hasMaterialComposition.name",
                            "hasMaterialComposition.documentTitle",
                            "batteryMaterials.name"));

    private static final List<PassportField> FOOTPRINT = List.of(
            annex("1(c)", number("carbon").in(CARBON), "hasCarbonFootprintDeclaration.hasCarbonFootprintTotal.value")
                    .alsoAt("batteryCarbonFootprintPerFunctionalUnit"),
            annex("1(c)", text("carbon-class"), "hasCarbonFootprintDeclaration.hasCarbonFootprintPerformanceClass")
                    .alsoAt("carbonFootprintPerformanceClass"),
            annex("1(c)", link("carbon-study"), "hasCarbonFootprintDeclaration.carbonFootprintStudyUrl")
                    .alsoAt("webLinkToPublicCarbonFootprintStudy"),
            annex("1(d)", link("sourcing"), "hasSupplyChainDueDiligence.dueDiligenceReportUrl")
                    .alsoAt("informationOfDueDiligenceReport"),
            annex("1(e)", share("recycled-cobalt"), "hasRecycledContent.cobaltRecycledShare")
                    .neededBy(ALL),
            annex("1(e)", share("recycled-lithium"), "hasRecycledContent.lithiumRecycledShare")
                    .neededBy(ALL),
            annex("1(e)", share("recycled-nickel"), "hasRecycledContent.nickelRecycledShare")
                    .neededBy(ALL),
            annex("1(e)", share("recycled-lead"), "hasRecycledContent.leadRecycledShare")
                    .neededBy(ALL),
            annex("1(f)", share("renewable"), "hasEndOfLifeInfo.renewableContent")
                    .neededBy(ALL));

    private static final List<PassportField> PERFORMANCE = List.of(
            open("Annex VI A(6)", CAPACITY, SPECS + "hasRatedCapacity.value")
                    .neededBy(ALL)
                    .alsoAt("ratedCapacity"),
            open("", ENERGY, SPECS + "hasRatedEnergy.value"),
            annex("1(h)", number("voltage-min").in(VOLT), SPECS + "hasMinimumVoltage.value")
                    .neededBy(ALL)
                    .alsoAt("minimumVoltage"),
            annex("1(h)", number("voltage").in(VOLT), SPECS + "hasNominalVoltage.value")
                    .neededBy(ALL)
                    .alsoAt("nominalVoltage"),
            annex("1(h)", number("voltage-max").in(VOLT), SPECS + "hasMaximumVoltage.value")
                    .neededBy(ALL)
                    .alsoAt("maximumVoltage"),
            annex("1(i)", number("power").in(WATT), SPECS + "hasOriginalPowerCapability.hasPowerCapability.value")
                    .neededBy(ALL)
                    .alsoAt("originalPowerCapability"),
            annex("1(i)", number("power-limit").in(WATT), SPECS + "hasMaximumPermittedBatteryPower.value")
                    .neededBy(ALL)
                    .alsoAt(SPECS + "hasMaximumDischargingPower", "maximumPermittedBatteryPower"),
            annex("1(j)", count("cycle-life"), SPECS + "expectedCycleLife")
                    .neededBy(VEHICLES)
                    .alsoAt("expectedLifetimeNumberOfChargeDischargeCycles"),
            annex("1(j)", text("cycle-test"), SPECS + "lifetimeReferenceTest")
                    .neededBy(VEHICLES)
                    .alsoAt("cycleLifeReferenceTest"),
            annex("1(k)", share("exhaustion"), SPECS + "capacityThresholdForExhaustion")
                    .neededBy(Set.of(EV)),
            annex("1(l)", temperature("idle-min"), SPECS + "hasTemperatureRangeIdleState.hasMinimumTemperature.value")
                    .neededBy(ALL)
                    .alsoAt("temperatureRangeIdleStateLowerBoundary"),
            annex("1(l)", temperature("idle-max"), SPECS + "hasTemperatureRangeIdleState.hasMaximumTemperature.value")
                    .neededBy(ALL)
                    .alsoAt("temperatureRangeIdleStateUpperBoundary"),
            annex("1(m)", number("warranty").in(YEAR), "manufacturersWarranty.durationOfWarranty.value"),
            annex("1(n)", share("efficiency"), SPECS + "roundTripEfficiency").neededBy(VEHICLES),
            annex("1(n)", share("efficiency-half"), SPECS + "roundTripEfficiencyAt50PercentCycleLife")
                    .neededBy(VEHICLES),
            annex("1(o)", number("resistance").in(OHM), SPECS + "hasInitialInternalResistance.value")
                    .neededBy(ALL)
                    .alsoAt("initialInternalResistanceOfBatteryCellAndPack"),
            annex("1(o)", number("cell-resistance").in(OHM), SPECS + "hasInitialCellResistance.value")
                    .neededBy(ALL),
            annex("1(p)", number("c-rate"), SPECS + "cRateLifeCycleTest")
                    .neededBy(VEHICLES)
                    .alsoAt("cRateOfRelevantCycleLifeTest"));

    private static final List<PassportField> CONFORMITY = List.of(
            annex("1(q)", link("collection-symbol"), "separateCollectionSymbolUrl")
                    .neededBy(ALL)
                    .alsoAt("separateCollectionSymbol"),
            annex("1(q)", CADMIUM, "cadmiumSymbolRequired"),
            annex("1(q)", LEAD, "leadSymbolRequired"),
            annex("1(r)", link("declaration"), "hasEuDeclarationOfConformity.declarationOfConformity")
                    .neededBy(ALL)
                    .alsoAt("euDeclarationOfConformity"),
            annex("1(t)", link("instructions"), "instructionsForUse"),
            annex("3", text("test-results"), "resultOfTestReport")
                    .neededBy(ALL)
                    .alsoAt("resultsOfTestReportsProvingCompliance"),
            annex("3", text("test-number"), "testReportNumber"));

    private static final List<PassportField> REPAIR = List.of(
            annex("1(s)", link("waste-prevention"), "hasEndOfLifeInfo.wastePrevention")
                    .neededBy(ALL)
                    .alsoAt("informationOnTheRoleOfEndUsersInContributingToWastePrevention"),
            annex("1(s)", link("collection"), "hasEndOfLifeInfo.informationOnCollection")
                    .neededBy(ALL)
                    .alsoAt("informationOnBatteryCollection"),
            annex("2(b)", text("part-numbers"), "partNumbersForComponents[]")
                    .neededBy(ALL)
                    .alsoAt("hasSparePartSources.spareParts"),
            annex("2(b)", text("spare-sources"), "hasSparePartSources[].hasSupplierContact.email")
                    .neededBy(ALL)
                    .alsoAt("informationOnSourcesOfSpareParts.email"),
            annex("2(c)", text("dismantling"), "hasDismantlingDocuments[].documentUrl")
                    .neededBy(ALL)
                    .alsoAt("dismantlingInformationManualsForTheRemovalAndTheDisassemblyOfTheBatteryPack.documentUrl"),
            annex("2(d)", text("safety"), "safetyMeasures")
                    .neededBy(ALL)
                    .alsoAt("hasEndOfLifeInfo.safetyInstructions"));

    private static final List<PassportField> CONDITION = List.of(
            annex("4(c)", STATUS, "batteryStatus").neededBy(ALL).alsoAt("status"),
            annex("4(a)", number("capacity-now").in(AMPERE_HOUR), "hasRemainingCapacity.value")
                    .neededBy(VEHICLES),
            annex("4(b)", share("capacity-share-now"), "hasRemainingCapacityShare.value")
                    .alsoAt("hasRemainingCapacity"),
            annex("4(a)", share("capacity-fade"), "hasCapacityFade.value").neededBy(VEHICLES),
            annex("4(a)", number("power-now").in(WATT), "hasRemainingPowerCapability.hasPowerCapability.value")
                    .neededBy(VEHICLES)
                    .alsoAt("remainingPowerCapability"),
            annex("4(a)", share("power-fade"), "hasPowerFade.value").neededBy(VEHICLES),
            annex("4(a)", number("resistance-now").in(OHM), "hasInternalResistance.value")
                    .neededBy(VEHICLES),
            annex("4(a)", number("resistance-increase").in(PERCENT), "hasInternalResistanceIncrease.value")
                    .neededBy(VEHICLES),
            annex("4(b)", share("efficiency-now"), "hasRemainingRoundTripEfficiency.value")
                    .neededBy(Set.of(LMT)),
            annex("4(a)", share("efficiency-fade"), "hasRoundTripEfficiencyFade.value"),
            annex("4(a)", count("cycles-left"), "expectedRemainingCycles").neededBy(VEHICLES),
            annex("4(a)", count("life-years"), SPECS + "expectedLifetimeYears")
                    .neededBy(VEHICLES)
                    .alsoAt("expectedLifetimeInCalendarYears"),
            annex("4(b)", share("certified-energy"), "hasStateOfCertifiedEnergy.value")
                    .neededBy(Set.of(EV)),
            annex("4(b)", number("energy-now").in(KILOWATT_HOUR), "hasRemainingUsableEnergy.value")
                    .alsoAt("hasStateOfCertifiedEnergy", "hasRemainingEnergy"),
            annex("4(b)", number("self-discharge").in(PERCENT), "hasEvolutionOfSelfDischarge.value")
                    .neededBy(Set.of(LMT)),
            annex("4(d)", count("cycles"), "numberOfFullCycles").alsoAt("numberOfFullChargingAndDischargingCycles"),
            annex("4(d)", text("accidents"), "informationOnAccidents"),
            annex("4(d)", number("too-hot").in(MINUTE), "timeSpentInExtremeTemperaturesAboveBoundary"),
            annex("4(d)", number("too-cold").in(MINUTE), "timeSpentInExtremeTemperaturesBelowBoundary"),
            annex("4(d)", share("charge"), "hasStateOfCharge.value"));

    /** Wide enough for any real battery: half to twice Ah × V, at most 1 kWh in a kilogram, and at most twice the rated values in use. */
    private static final List<PassportType.Proportion> PROPORTIONS = List.of(
            new PassportType.Proportion(
                    "energy", List.of("capacity", "voltage"), new BigDecimal("0.0005"), new BigDecimal("0.002")),
            new PassportType.Proportion("energy", List.of("mass"), BigDecimal.ZERO, BigDecimal.ONE),
            new PassportType.Proportion("capacity-now", List.of("capacity"), BigDecimal.ZERO, BigDecimal.TWO),
            new PassportType.Proportion("energy-now", List.of("energy"), BigDecimal.ZERO, BigDecimal.TWO));

    static final PassportType TYPE = new PassportType(
            "passport.title",
            "https://ref.openepcis.io/extensions/eu/battery/",
            CATEGORY.id(),
            List.of(
                    new Chapter("chapter.identity", IDENTITY),
                    new Chapter("chapter.materials", MATERIALS),
                    new Chapter("chapter.footprint", FOOTPRINT),
                    new Chapter("chapter.performance", PERFORMANCE),
                    new Chapter("chapter.conformity", CONFORMITY),
                    new Chapter("chapter.repair", REPAIR),
                    new Chapter("chapter.condition", CONDITION),
                    new Chapter("chapter.further", OptionalBatteryFields.ALL)),
            List.of(
                    new NotAbove("voltage-min", "voltage"),
                    new NotAbove("voltage", "voltage-max"),
                    new NotAbove("idle-min", "idle-max")),
            BatteryPassportFormats.ids(),
            ExampleBattery.PASSPORT,
            PROPORTIONS);

    static final Map<String, ProductAttribute> ATTRIBUTES =
            TYPE.fields().stream().collect(Collectors.toUnmodifiableMap(PassportField::id, PassportField::attribute));

    private BatteryPassport() {}

    private static PassportField open(String basis, ProductAttribute attribute, String path) {
        return PassportField.of(attribute, Access.PUBLIC, path, basis).alsoAt(BatteryPassPaths.of(attribute.id()));
    }

    /** The point of Annex XIII decides who reads the field: Article 77(2). */
    private static PassportField annex(String point, ProductAttribute attribute, String path) {
        Access access = switch (point.charAt(0)) {
            case '1' -> Access.PUBLIC;
            case '2' -> Access.RESTRICTED;
            case '3' -> Access.AUTHORITIES;
            case '4' -> Access.LEGITIMATE_INTEREST;
            default -> throw new IllegalArgumentException("Annex XIII has no point " + point);
        };
        return PassportField.of(attribute, access, path, "Annex XIII " + point)
                .alsoAt(BatteryPassPaths.of(attribute.id()));
    }
}
