package com.jitrace.app.web.rest.passport;

import static com.jitrace.app.web.rest.passport.TestBatteries.TYPE;
import static com.jitrace.app.web.testing.ApiClient.VISITOR;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.table.TextEncoding;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.rules.OutsideData;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Passports against OpenEPCIS's description of EN 18222, its battery schema and examples, and its list of the Commission's data points. */
class PassportConformanceIT {
    private static final Path DATA = OutsideData.path("conformance/openepcis+openepcis-dpp-ready/extensions");
    private static final Path EXAMPLES = DATA.resolve("eu/battery/examples");
    private static final String SCHEMAS = "/components/schemas/";
    private static final TestBatteries MAKER = TestBatteries.fresh();

    @BeforeAll
    static void needsTheData() {
        OutsideData.require(DATA);
    }

    private static Reply take(String document, String code) {
        return MAKER.admin().send("POST", "passports/imports?subject=" + code, "application/ld+json", document);
    }

    private static List<?> faults(JsonObject document, String pointer, JsonValue answer) {
        JsonObjectBuilder schema = JsonFactory.object().add("$ref", "#" + pointer);
        Stream.of("components", "$defs")
                .filter(document::containsKey)
                .forEach(name -> schema.add(name, document.getJsonObject(name)));
        return faults(schema.build(), answer.toString());
    }

    private static List<?> faults(JsonObject schema, String answer) {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(schema.toString(), InputFormat.JSON)
                .validate(answer, InputFormat.JSON);
    }

    @Test
    void eachPublishedBatteryIsImportedAndItsAnswersFitTheSchemas() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(EXAMPLES)) {
            files = all.filter(file -> !file.endsWith("regulatory-notification.jsonld"))
                    .sorted()
                    .toList();
        }
        assertThat(files).isNotEmpty();
        Batch batch = MAKER.issued(files.size());
        for (int i = 0; i < files.size(); i++) {
            Reply reply = take(Files.readString(files.get(i)), batch.code(i));
            assertThat(reply.status()).as("%s: %s", files.get(i), reply.text()).isEqualTo(202);
        }
        TestApplication.running().settleAndPublish();
        JsonObject api = description();
        JsonObject battery =
                JsonFactory.read(Files.readString(DATA.resolve("eu/battery/validation/battery-schema.json")));
        ApiClient holder =
                TestBatteries.holding(MAKER.grant("LEGITIMATE_INTEREST", "", 1).getString("token"));
        for (String code : batch.codes()) {
            JsonObject compressed = holder.read("dpps/" + code);
            JsonObject full = holder.read("dpps/" + code + "?representation=full");
            assertThat(faults(api, SCHEMAS + "DigitalProductPassportCompressed", compressed))
                    .isEmpty();
            assertThat(faults(api, SCHEMAS + "DigitalProductPassportFull", full))
                    .isEmpty();
            Reply.rows(full, "elements")
                    .forEach(element -> assertThat(faults(api, SCHEMAS + element.getString("objectType"), element))
                            .isEmpty());
            // the battery schema spells these two of the envelope otherwise than EN 18223
            compressed.forEach((name, value) -> {
                if (battery.getValue("/$defs/Battery/properties").asJsonObject().containsKey(name)
                        && !name.matches("dppStatus|granularity")) {
                    assertThat(faults(battery, "/$defs/Battery/properties/" + name, value))
                            .as(name)
                            .isEmpty();
                }
            });
        }
        assertThat(faults(
                        api,
                        SCHEMAS + "DppIdPage",
                        VISITOR.post("dppsByProductIds", Body.of("productIds", batch.codes()))
                                .object()))
                .isEmpty();
        assertThat(faults(
                        api,
                        SCHEMAS + "DppRegistryEntry",
                        MAKER.admin()
                                .post(
                                        "passports/registry-files",
                                        Body.of(
                                                "subjects",
                                                List.of(batch.codes().getLast())))
                                .rows()
                                .getFirst()))
                .isEmpty();
        assertThat(faults(api, SCHEMAS + "DigitalProductPassportFull", JsonValue.EMPTY_JSON_OBJECT))
                .as("a planted fault")
                .isNotEmpty();
        System.out.println("conformance, passports: " + files.size() + " published batteries imported and answered");
    }

    @ParameterizedTest
    @CsvSource({
        "openepcis, battery",
        "batterypass-1.3, batterypass-v1.3",
        "batterypass-1.2-general, GeneralProductInformation",
        "batterypass-1.2-labels, Labeling",
        "batterypass-1.2-carbon, CarbonFootprintForBatteries",
        "batterypass-1.2-materials, MaterialComposition",
        "batterypass-1.2-circularity, Circularity",
        "batterypass-1.2-due-diligence, SupplyChainDueDiligence",
        "batterypass-1.2-performance, PerformanceAndDurability"
    })
    void aCompletePassportFitsThePublishedSchemaOfEachForm(String form, String name) throws IOException {
        String code = MAKER.issued(1).code(0);
        Map<String, String> values = new HashMap<>(TestBatteries.everyField());
        values.putAll(Map.of("chemistry", "LFP", "carbon-class", "B"));
        MAKER.write(code, values);
        JsonObject schema = publishedSchema(name);
        String answer = MAKER.admin()
                .read("passports/document?subject=" + code + "&representation=" + form)
                .toString();
        assertThat(faults(schema, answer)).isEmpty();
        assertThat(faults(schema, "{}")).as("a planted fault").isNotEmpty();
        System.out.println("conformance, passports: " + name + "-schema.json accepts " + form);
    }

    private static JsonObject publishedSchema(String name) throws IOException {
        Path folder =
                DATA.resolve(name.startsWith("battery") ? "eu/battery" : "../../batterypass+BatteryPassDataModel");
        try (Stream<Path> all = Files.walk(folder)) {
            byte[] bytes = Files.readAllBytes(all.filter(file -> file.endsWith(name + "-schema.json"))
                    .findFirst()
                    .orElseThrow());
            JsonObject schema =
                    JsonFactory.read(new String(bytes, TextEncoding.unicodeOf(bytes)).replace("\uFEFF", ""));
            // the root of this one accepts anything
            return name.equals("battery")
                    ? JsonFactory.object()
                            .add("$ref", "#/$defs/Battery")
                            .add("$defs", schema.getJsonObject("$defs"))
                            .build()
                    : schema;
        }
    }

    /** These samples were filled by a generator, with numbers like 10³⁸ and telnet addresses. */
    @Test
    void samplesOfBatteryPassAreRefusedForTheirValuesAndTakenWithPossibleOnes() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(DATA.resolve("../../batterypass+BatteryPassDataModel"))) {
            files = all.filter(file -> file.toString().matches(".*(?<!-schema)\\.json"))
                    .sorted()
                    .toList();
        }
        String code = MAKER.issued(1).code(0);
        for (Path file : files) {
            byte[] published = Files.readAllBytes(file);
            String sample = new String(published, TextEncoding.unicodeOf(published));
            if (!file.endsWith("MaterialComposition-payload.json")) {
                assertThat(MAKER.admin()
                                .upload("passports/imports?subject=" + code, "application/json", published)
                                .faults())
                        .as("%s", file)
                        .isNotEmpty()
                        .doesNotContain("passports.no-fields", "passports.no-json");
            }
            Reply reply = take(
                    sample.replaceAll("(telnet|ftp|http)://", "https://")
                            .replaceAll(": -?(\\d\\.\\d+E\\d+|\\d{4,})", ": 48"),
                    code);
            assertThat(reply.status()).as("%s: %s", file, reply.text()).isEqualTo(202);
            TestApplication.running().settleAndPublish();
        }
        assertThat(Stream.of("category", "made", "mass", "chemistry", "voltage", "cycles")
                        .map(MAKER.own(code).getJsonObject("values")::getString))
                .containsExactly("LMTBattery", "2025-06-17", "699", "NMC", "48", "48");
        System.out.println("conformance, passports: " + files.size() + " samples of Battery Pass");
    }

    /** Its alternatives overlap, so no document is exactly one of them; the test names the one that must fit. */
    private static JsonObject description() throws IOException {
        return JsonFactory.read(new YAMLMapper()
                .readTree(Files.readString(DATA.resolve("common/interop/api/en18222-dpp-api.openapi.yaml")))
                .toString()
                .replace("\"oneOf\"", "\"anyOf\""));
    }

    @Test
    void aPublishedBatteryKeepsItsValuesAndABrokenOneIsRefusedWithTheRule() throws IOException {
        String code = MAKER.issued(1).code(0);
        String document = JsonFactory.read(Files.readString(EXAMPLES.resolve("batterypass-ev-item.jsonld")))
                .toString();
        assertThat(take(document.replace("58.4", "50"), code).faults()).containsExactly("passports.above");
        assertThat(take(document.replace("\"AMH\"", "\"LTR\""), code).faults()).containsExactly("passports.unit");
        assertThat(take(document.replace("eubat:EVBattery", "eubat:Lemon"), code)
                        .expect(422)
                        .text())
                .contains("Battery category", "LMTBattery");
        assertThat(take(document.replace("96.8", "196.8"), code).expect(422).text())
                .contains("State of certified energy", "100");

        assertThat(take(document, code).expect(202).text())
                .as("what is not taken")
                .contains("grossWeight");
        JsonObject own = MAKER.own(code);
        assertThat(own.getJsonArray("missing"))
                .as("the example has no cell resistance and no remaining capacity")
                .hasToString("[\"cell-resistance\",\"capacity-now\"]");
        assertThat(Stream.of("category", "mass", "power", "chemistry", "certified-energy")
                        .map(own.getJsonObject("values")::getString))
                .containsExactly("EVBattery", "125.5", "7200", "LFP", "96.8");
    }

    @Test
    void eachProvisionWithAMandatoryDataPointHasARequiredField() throws IOException {
        List<JsonObject> points = Reply.rows(
                JsonFactory.read(Files.readString(DATA.resolve("eu/battery/vocab/ec-guidance-datapoints.json"))),
                "dataPoints");
        Map.of("ev", "EVBattery", "lmt", "LMTBattery", "industrial", "IndustrialBattery")
                .forEach((name, category) -> assertThat(TYPE.missing(category, Map.of()).stream()
                                .map(field ->
                                        field.basis().replace("Art.", "Article").replace(" ", "")))
                        .as(name)
                        .hasSameElementsAs(points.stream()
                                .filter(point -> point.getJsonObject("applicability")
                                        .getJsonObject(name)
                                        .getString("status")
                                        .equals("mandatory"))
                                .map(point -> point.getString("source").replaceAll("BR| ", ""))
                                .toList()));
    }
}
