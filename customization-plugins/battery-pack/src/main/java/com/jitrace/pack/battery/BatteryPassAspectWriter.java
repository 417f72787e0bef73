package com.jitrace.pack.battery;

import com.jitrace.spi.DocumentValue.Kind;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes the descriptive aspects of the Battery Pass data model 1.2, in that model's own spelling. */
final class BatteryPassAspectWriter {
    private static final List<String> METALS = List.of("Cobalt", "Lithium", "Nickel", "Lead");

    private BatteryPassAspectWriter() {}

    static void general(PassportValueWriter out) {
        out.text("productIdentifier", out.passport().productId());
        // the model allows only small letters and digits here
        out.text(
                "batteryPassportIdentifier",
                "urn:jitrace:"
                        + out.passport()
                                .productId()
                                .replaceFirst("^.*?/01/", "")
                                .chars()
                                .mapToObj(Integer::toHexString)
                                .collect(Collectors.joining()));
        out.value("category").ifPresent(id -> out.text("batteryCategory", category(id)));
        company(out.at("manufacturerInformation"), "maker");
        company(out.at("operatorInformation"), "operator");
        address(out.at("manufacturingPlace"), "plant");
        out.copy("manufacturerInformation.webAddress", "maker-web");
        out.copy("batteryStatus", "status");
        out.copy("batteryMass", "mass");
        out.value("made").ifPresent(day -> out.text("manufacturingDate", beginning(day)));
        out.value("in-service").ifPresent(day -> out.text("puttingIntoService", beginning(day)));
        out.value("warranty-end")
                .ifPresent(day -> out.text("warrentyPeriod", day.replaceFirst("\\d+-(\\d+).*", "--$1")));
    }

    static String category(String id) {
        return id.replace("Battery", "").toLowerCase(Locale.ROOT);
    }

    private static String beginning(String dayOrMonth) {
        return dayOrMonth.replaceFirst("^\\d+-\\d+$", "$0-01") + "T00:00:00Z";
    }

    private static void company(PassportValueWriter out, String who) {
        out.copy("contactName", who);
        out.copy("identifier", who + "-id");
        address(out.at("postalAddress"), who);
    }

    private static void address(PassportValueWriter out, String who) {
        out.copy("streetAddress", who + "-street");
        out.copy("postalCode", who + "-postcode");
        out.copy("addressCountry", who + "-country");
    }

    static void labels(PassportValueWriter out) {
        out.copy("declarationOfConformity", "declaration");
        out.link("resultOfTestReport", "test-results");
        label(out.at("labels.0"), "collection-symbol", "SeparateCollection", "Collect this battery separately.");
        label(out.at("labels.1"), "carbon-label", "CarbonFootPrint", "The carbon footprint of this battery.");
    }

    private static void label(PassportValueWriter out, String field, String subject, String meaning) {
        out.value(field).ifPresent(symbol -> {
            out.text("labelingSymbol", symbol);
            out.text("labelingSubject", subject);
            out.text("labelingMeaning.en", meaning);
        });
    }

    static void carbon(PassportValueWriter out) {
        out.copy("batteryCarbonFootprint", "carbon");
        out.copy("carbonFootprintPerformanceClass", "carbon-class");
        out.copy("carbonFootprintStudy", "carbon-study");
        PassportValueWriter stages = out.at("carbonFootprintPerLifecycleStage");
        stage(stages.at("0"), "carbon-materials", "RawMaterialExtraction");
        stage(stages.at("1"), "carbon-production", "MainProduction");
        stage(stages.at("2"), "carbon-distribution", "Distribution");
        stage(stages.at("3"), "carbon-recycling", "Recycling");
    }

    private static void stage(PassportValueWriter out, String field, String name) {
        out.value(field).ifPresent(value -> out.text("lifecycleStage", name));
        out.copy("carbonFootprint", field);
    }

    static void materials(PassportValueWriter out) {
        out.copy("batteryChemistry.shortName", "chemistry");
        out.copy("batteryChemistry.clearName", "chemistry-name");
        out.table("batteryMaterials", "material-table", (row, cells) -> {
            row.text("batteryMaterialName", cells.get(0));
            row.text("batteryMaterialIdentifier", cells.get(1));
            row.text("batteryMaterialLocation.componentName", cells.get(2));
            row.put("batteryMaterialMass", Kind.NUMBER, cells.get(3));
            row.put("isCriticalRawMaterial", Kind.YES_NO, cells.get(4));
        });
        if (out.value("substance-table").isEmpty()) {
            out.list("hazardousSubstances[].hazardousSubstanceName", "hazardous");
        }
        out.table("hazardousSubstances", "substance-table", (row, cells) -> {
            row.text("hazardousSubstanceName", cells.get(0));
            row.text("hazardousSubstanceIdentifier", cells.get(1));
            row.text("hazardousSubstanceLocation.componentName", cells.get(2));
            row.put("hazardousSubstanceConcentration", Kind.NUMBER, cells.get(3));
            row.text("hazardousSubstanceClass", cells.get(4));
            row.text("hazardousSubstanceImpact.0", cells.get(5));
        });
    }

    static void circularity(PassportValueWriter out) {
        out.table("dismantlingAndRemovalInformation", "manual-table", (row, cells) -> {
            row.text("documentType", "DismantlingManual");
            row.text("documentURL", cells.get(0));
            row.text("mimeType", cells.get(1));
        });
        out.table("sparePartSources", "spare-table", (row, cells) -> {
            row.text("components.0.partName", cells.get(0));
            row.text("components.0.partNumber", cells.get(1));
            row.text("nameOfSupplier", cells.get(2));
            row.text("addressOfSupplier.streetAddress", cells.get(3));
            row.text("addressOfSupplier.postalCode", cells.get(4));
            row.text("addressOfSupplier.addressCountry", cells.get(5));
            row.text("emailAddressOfSupplier", cells.get(6));
            row.text("supplierWebAddress", cells.get(7));
        });
        METALS.forEach(metal -> recycled(out.at("recycledContent." + METALS.indexOf(metal)), metal));
        out.link("safetyMeasures.safetyInstructions", "safety");
        out.list("safetyMeasures.extinguishingAgent[]", "extinguishing");
        out.copy("endOfLifeInformation.wastePrevention", "waste-prevention");
        out.copy("endOfLifeInformation.separateCollection", "separate-collection");
        out.copy("endOfLifeInformation.informationOnCollection", "collection");
        out.copy("renewableContent", "renewable");
    }

    private static void recycled(PassportValueWriter out, String metal) {
        String scrap = "pre-consumer-" + metal.toLowerCase(Locale.ROOT);
        String used = "post-consumer-" + metal.toLowerCase(Locale.ROOT);
        out.value(scrap).or(() -> out.value(used)).ifPresent(share -> out.text("recycledMaterial", metal));
        out.copy("preConsumerShare", scrap);
        out.copy("postConsumerShare", used);
    }
}
