package com.jitrace.app.web.rest.passport;

import static com.jitrace.app.web.rest.passport.TestBatteries.encoded;
import static com.jitrace.app.web.rest.passport.TestBatteries.page;
import static com.jitrace.app.web.testing.ApiClient.VISITOR;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.passport.reading.PublicPassportService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** Writing passports, their layers and versions, and their proofs. */
class PassportVersionsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBatteries MAKER = TestBatteries.fresh();
    private static final ApiClient ADMIN = MAKER.admin();

    private final Batch batch = MAKER.withPassport(3);

    private static String mass(String address) {
        return VISITOR.read(address).getValue("/hasBatteryMass/value").toString();
    }

    @Test
    void anOldVersionIsReadWithItsProof() {
        ADMIN.certified(ADMIN.csv(
                "passports/imports",
                "code,mass",
                batch.code(0) + ",4.1",
                batch.code(1) + ",4.2",
                batch.code(2) + ",4.3"));
        String id = encoded(VISITOR.read("dppsByProductId/" + batch.code(1)).getString("digitalProductPassportId"));
        Reply pending = MAKER.send(batch.code(1), Map.of("mass", "5"));
        assertThat(mass("dpps/" + id)).as("before it is final").isEqualTo("4.2");
        ADMIN.certified(pending);
        assertThat(mass("dpps/" + id)).isEqualTo("5");

        String date = "?date=" + VISITOR.list("dpps/" + id + "/versions").get(1).getString("date");
        assertThat(mass("dppsByIdAndDate/" + id + date)).isEqualTo("4.2");
        List<JsonObject> proofs = VISITOR.list("dpps/" + id + "/proofs" + date);
        assertThat(proofs.stream().map(proof -> provedValues(proof).getString("mass")))
                .containsExactly("3.9", "4.2");
        assertThat(JsonFactory.read(proofs.getLast().getString("header")).getString("of"))
                .isEqualTo(batch.ref() + "/1");
        VISITOR.get("dppsByIdAndDate/" + id + "?date=2020-01-01T00:00:00Z").expect(404);
        VISITOR.get("dppsByIdAndDate/" + id + "?date=yesterday").expect(400);
        assertThat(ADMIN.list("lots?q=" + batch.gtin()))
                .as("anchors are no production lots")
                .isEmpty();
        MAKER.brand().assertRebuildsTheSame();
        assertThat(mass("dpps/" + id)).isEqualTo("5");
    }

    @Test
    void anOldVersionInheritsFromTheLotThatTheItemWasInThen() {
        ADMIN.record("releases", batch.items(0, 0).and("lot", "FIRST"));
        ADMIN.record("releases", batch.items(1, 1).and("lot", "SECOND"));
        MAKER.write("/01/" + batch.gtin() + "/10/FIRST", Map.of("mass", "4.1"));
        MAKER.write("/01/" + batch.gtin() + "/10/SECOND", Map.of("mass", "4.2"));
        String id = encoded(VISITOR.read("dppsByProductId/" + batch.code(0)).getString("digitalProductPassportId"));
        APPLICATION.clock().move(Duration.ofSeconds(5));
        String before = "?date=" + APPLICATION.clock().instant();
        APPLICATION.clock().move(Duration.ofSeconds(5));

        ADMIN.record("lots/assignments", batch.items(0, 0).and("lot", "SECOND"));
        APPLICATION.clock().move(Duration.ofSeconds(5));

        assertThat(mass("dppsByIdAndDate/" + id + before)).isEqualTo("4.1");
        assertThat(mass("dppsByIdAndDate/" + id + "?date=" + APPLICATION.clock().instant()))
                .isEqualTo("4.2");
        assertThat(mass("dpps/" + id)).isEqualTo("4.2");
    }

    /** Follows docs/spec/passports.md from the public values to the checkpoint's root. */
    private JsonObject provedValues(JsonObject proof) {
        JsonObject header = JsonFactory.read(proof.getString("header"));
        JsonObject opening = Reply.rows(proof, "openings").getFirst();
        JsonObject entry = proof.getJsonObject("entry");
        JsonObject body = JsonFactory.read(entry.getString("leaf")).getJsonObject("body");
        List<String> checkpoint = entry.getString("checkpoint").lines().toList();
        assertThat(Hash.over(
                                "jitrace/v1/open\n".getBytes(StandardCharsets.UTF_8),
                                HexFormat.of().parseHex(opening.getString("salt")),
                                bytes(opening, "values"))
                        .hex())
                .isEqualTo(header.getJsonObject("groups").getString("PUBLIC"));
        assertThat(Hash.over(bytes(proof, "schema")).hex()).isEqualTo(header.getString("schema"));
        assertThat(Set.copyOf(header.getJsonObject("groups").values()))
                .as("empty groups look like any other")
                .hasSize(4);
        assertThat(body.getString("product")).isEqualTo(batch.product());
        assertThat(MerkleLogTree.includes(
                        Hash.hex(body.getString("lotCommit")),
                        proof.getInt("size"),
                        proof.getInt("index"),
                        MerkleLogTree.leafHash(bytes(proof, "header")),
                        Hash.split(proof.getString("path"))))
                .isTrue();
        assertThat(MerkleLogTree.includes(
                        Hash.of(Base64.getDecoder().decode(checkpoint.get(2))),
                        Long.parseLong(checkpoint.get(1)),
                        entry.getInt("index"),
                        MerkleLogTree.leafHash(bytes(entry, "leaf")),
                        Hash.split(entry.getString("inclusion"))))
                .isTrue();
        return JsonFactory.read(opening.getString("values"));
    }

    private static byte[] bytes(JsonObject json, String name) {
        return json.getString(name).getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void anItemShowsItsOwnValuesBeforeThoseOfItsLotAndItsModel() {
        ADMIN.record("releases", batch.items(0, 1).and("lot", "24/7 A").in("DE-HH"));
        List<String> journey = batch.acts(0);
        ADMIN.certified(ADMIN.csv(
                "passports/imports",
                "条码;批号;防伪码;重量;制造商",
                ";;" + batch.code(0) + ";4,5 kg;<b>Cells</b>",
                batch.gtin() + ";24/7 a;;4;"));
        assertThat(batch.codes().stream().map(code -> mass("dpps/" + code))).containsExactly("4.5", "4", "3.9");
        assertThat(page(batch, 0, "").text()).contains("&lt;b&gt;Cells");
        assertThat(batch.acts(0)).isEqualTo(journey);

        String lot = ADMIN.post("passports/registry-files", Body.of("subjects", List.of(batch.code(0))))
                .expect(200)
                .rows()
                .getFirst()
                .getString("batchIdentifier");
        assertThat(lot).endsWith("/10/24%2F7%20A");
        assertThat(mass("dppsByProductId/" + encoded(lot))).isEqualTo("4");
        MAKER.write(batch.code(0), Map.of("mass", ""));
        assertThat(mass("dpps/" + batch.code(0))).isEqualTo("4");
        MAKER.send(lot, Map.of("mass", "4")).expect(200);
        assertThat(ADMIN.list("passports?q=" + batch.gtin()))
                .map(row -> row.getString("granularity") + " " + row.getString("state"))
                .containsExactly("item FINAL", "batch FINAL", "model FINAL");
    }

    @Test
    void aFileWithAFaultStoresNothingAndNamesEachRule() {
        Reply refused = ADMIN.csv(
                "passports/imports",
                "gtin,code,mass,voltage,serial",
                "," + batch.code(0) + ",9,,",
                "," + batch.code(1) + ",-1,60,",
                batch.gtin() + ",,,,S1",
                batch.gtin() + "," + batch.mistyped(2) + ",1,,",
                "," + batch.code(0) + ",8,,");
        assertThat(refused.faults())
                .containsExactly(
                        "passports.value",
                        "passports.above",
                        "passports.serial-unknown",
                        "passports.subject-unknown",
                        "list.twice");
        assertThat(refused.text())
                .contains("Row 3: “Nominal voltage” (60) must not be above “Maximum voltage” (54.75).");
        assertThat(MAKER.own(batch.code(0)).getJsonObject("values")).isEmpty();
        assertThat(MAKER.send(batch.gtin(), Map.of("colour", "red")).faults())
                .containsExactly("passports.field-unknown");
        assertThat(ADMIN.post("passports/imports", "{\"netWeight\":").faults()).containsExactly("passports.no-json");
        assertThat(ADMIN.post("passports/imports", "{\"netWeight\":{\"value\":8,\"unitCode\":\"LBR\"}}")
                        .faults())
                .containsExactly("passports.unit");
    }

    @Test
    void bothFormsAreImportedAsTheyWereWritten() {
        ApiClient holder = TestBatteries.holding(
                MAKER.grant("LEGITIMATE_INTEREST", batch.gtin(), 1).getString("token"));
        Map<String, JsonValue> expected = new HashMap<>(MAKER.own(batch.gtin()).getJsonObject("values"));
        expected.remove("test-results");
        Map.of("compressed", batch.code(0), "full", batch.code(1)).forEach((form, code) -> {
            assertThat(ADMIN.certified(ADMIN.post(
                            "passports/imports",
                            holder.get("dpps/" + code + "?representation=" + form)
                                    .text())))
                    .doesNotContainKey("unused");
            assertThat(MAKER.own(code).getJsonObject("values")).containsExactlyInAnyOrderEntriesOf(expected);
        });
    }

    @Test
    void changesAtTheSameTimeAllStay() {
        List<String> fields = List.of("mass", "cycles", "charge", "power");
        try (ExecutorService threads = Executors.newFixedThreadPool(fields.size())) {
            fields.stream()
                    .map(field -> CompletableFuture.runAsync(
                            () -> MAKER.send(batch.code(0), Map.of(field, "7")).expect(202), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        assertThat(MAKER.own(batch.code(0)).getJsonObject("values")).containsOnlyKeys(fields);
    }

    @Test
    void onlyItemsWithAPassportHaveAPage() {
        Batch single = MAKER.issued(2);
        MAKER.write(single.code(0), Map.of("mass", "1"));
        assertThat(pageOf(batch, 0)).contains("/passport/01/" + batch.gtin() + "/21/" + batch.code(0));
        VISITOR.get(pageOf(single, 0).orElseThrow()).expect(200);
        assertThat(pageOf(single, 1)).isEmpty();
        page(single, 1, "").expect(404);
        assertThat(ADMIN.post("passports/registry-files", Body.of("subjects", single.codes()))
                        .faults())
                .containsExactly("passports.registry-operator", "passports.registry-none");
        Body asked = Body.of("productIds", List.of(single.code(0), single.code(1), batch.gtin()));
        JsonObject first = VISITOR.post("dppsByProductIds?limit=2", asked).object();
        assertThat(first.getJsonArray("dppIds")).hasSize(1);
        assertThat(VISITOR.post("dppsByProductIds?cursor=" + first.getString("nextCursor"), asked)
                        .text())
                .contains(batch.gtin())
                .doesNotContain(single.gtin(), "nextCursor");
    }

    private static Optional<String> pageOf(Batch some, int index) {
        return APPLICATION
                .the(PublicPassportService.class)
                .pageOf(TestCodes.of(some.ref()).item(index));
    }

    @Test
    void aSerialNumberNamesItsBatteryAndARowWithoutOneSaysThatItIsForAll() {
        ADMIN.certified(ADMIN.csv(
                "passports/imports",
                "GTIN,Serial number,Remaining capacity",
                batch.gtin() + "," + batch.code(0) + ",9100 mAh"));
        assertThat(MAKER.own(batch.code(0)).getJsonObject("values").getString("capacity-now"))
                .isEqualTo("9.1");
        assertThat(ADMIN.csv("passports/imports", "GTIN,Serial number,cycles", batch.gtin() + ",S-1,7")
                        .faults())
                .containsExactly("passports.subject-unknown");

        assertThat(ADMIN.csv("dry-runs/passports", "gtin,code,capacity-now", batch.gtin() + ",,7")
                        .expect(200)
                        .text())
                .contains("All items of Battery", "passports.row-without-code", "\"before\":\"14\"");
        assertThat(MAKER.own(batch.code(1)).getJsonObject("inherited").getString("capacity-now"))
                .isEqualTo("14");
    }

    @Test
    void anItemWithAnAdoptedSerialGetsItsOwnValues() {
        Batch own = MAKER.brand().adopted(batch.gtin(), Body.EMPTY, List.of("B-1", "B-2"));

        ADMIN.certified(ADMIN.csv("passports/imports", "gtin,code,mass", own.gtin() + ",B-1,4.25"));
        ADMIN.certified(MAKER.send("(01)" + own.gtin() + "(21)B-2", Map.of("mass", "4.75")));

        List<Code> codes = TestCodes.first(own.ref(), 2);
        String pages = "/passport/01/" + own.gtin() + "/21/";
        assertThat(ApiClient.VISITOR.get(pages + codes.get(0)).text()).contains("4.25");
        assertThat(ApiClient.VISITOR.get(pages + codes.get(1)).text()).contains("4.75");
        assertThat(ApiClient.VISITOR.get(pages + "B-1").text()).doesNotContain("4.25");
    }
}
