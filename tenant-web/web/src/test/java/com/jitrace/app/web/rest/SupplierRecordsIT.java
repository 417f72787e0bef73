package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The limits of a supplier's codes, and who reads its records at which time. */
class SupplierRecordsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner MAKER = BRAND.newPartner("Grinder");
    private static final ApiClient SUPPLIER = MAKER.supplier;

    @Test
    void twoDrawsAtOnceGetNoMoreThanWasGranted() throws Exception {
        Body supply = Body.of("party", MAKER.party)
                .and("product", TestSupply.drawn(BRAND, MAKER, 1).parts().product());

        List<Reply> replies =
                AtOnce.each(List.of(SUPPLIER, SUPPLIER), who -> who.post("supplies/draws", supply.and("count", 50)));

        assertThat(replies).map(Reply::status).containsExactlyInAnyOrder(202, 422);
        assertThat(replies).map(Reply::text).anySatisfy(text -> assertThat(text).contains("part.draw-left", ": 49."));
        BRAND.admin.post("allotments", supply.and("codes", 50)).expect(422);
        BRAND.admin.post("allotments", supply.and("codes", 51)).expect(200);
        APPLICATION.settle();
    }

    @Test
    void aListOfCodesIsGivenOutFiveTimes() {
        String lists =
                "supplies/draws/" + TestSupply.drawn(BRAND, MAKER, 1).parts().ref() + "/lists";
        for (int time = 2; time <= 5; time++) {
            SUPPLIER.post(lists, Body.EMPTY).expect(200);
        }
        assertThat(SUPPLIER.post(lists, Body.EMPTY).faults()).containsExactly("part.fetched-out");
    }

    @Test
    void aPartIsRegisteredOnceAndOnlyWithinItsTolerance() {
        Body record = TestSupply.drawn(BRAND, MAKER, 1).record(0, "once");
        assertThat(SUPPLIER.post("partrecords", record.and("values", List.of(value("length", "10.2", "mm"))))
                        .expect(422)
                        .text())
                .contains("part.fault.OUT_OF_TOLERANCE", "10 -0.1 +0.1 mm");
        SUPPLIER.record("partrecords", record);
        assertThat(SUPPLIER.post("partrecords", record).faults()).containsExactly("part.fault.REGISTERED_ALREADY");
    }

    /** More records than one transaction writes or copies. */
    @Test
    void aLongFileIsWrittenOnceAndReachesTheManufacturerWithTheShipment() {
        Batch parts = TestSupply.drawn(BRAND, MAKER, 600).parts();
        String file = parts.codes().stream()
                .map(code -> code + ",10\n")
                .collect(Collectors.joining("", "code,length [mm]\n", ""));
        String last = "partrecords/" + parts.ref() + "/599";

        JsonObject receipt = commit(file);
        APPLICATION.settle();
        assertThat(SUPPLIER.get("partrecords/imports/" + receipt.getString("id"))
                        .object()
                        .getInt("done"))
                .isEqualTo(600);
        assertThat(commit(file).getString("job")).isEqualTo(receipt.getString("job"));
        assertThat(BRAND.admin.list(last)).isEmpty();

        MAKER.delivers(parts.all());
        assertThat(BRAND.admin.list(last)).hasSize(1);
    }

    @Test
    void aSubSupplierWorksWithinWhatItsSupplierWasGiven() {
        String product = BRAND.product("Bearing");
        BRAND.admin.post("parts/" + product, """
                {"tracing": "PIECE", "characteristics": [
                  {"name": "length", "nominal": "10", "lower": "0", "unit": "mm"},
                  {"name": "hardness", "nominal": "58", "lower": "0", "unit": "[HRC]", "confidential": true}]}""").expect(200);
        TestPartner below = BRAND.newPartner("Hardener");
        Body supply = Body.of("party", below.party).and("product", product);
        assertThat(BRAND.admin.post("allotments", supply.and("codes", 1)).faults())
                .containsExactly("part.not-authorised");

        String given = delegate(product, below);
        onlyTheManufacturerReadsConfidentialValues(TestSupply.drawn(BRAND, below, product, 1));

        BRAND.admin.certified(BRAND.admin.send("DELETE", "partners/authorisations/" + given));
        assertThat(below.supplier.post("supplies/draws", supply.and("count", 1)).faults())
                .containsExactly("part.not-authorised-now");

        BRAND.admin.post("tiers/" + below.party + "/endings", Body.EMPTY).expect(202);
        assertThat(SUPPLIER.post(
                                "delegations",
                                TestPartner.scope("ship")
                                        .and("authorisation", given)
                                        .and("to", below.party))
                        .faults())
                .containsExactly("part.partnership-ended");
    }

    /** Returns the id of the supplier's own authorisation. */
    private static String delegate(String product, TestPartner below) {
        BRAND.admin
                .post("partners/" + MAKER.party + "/addressees", Body.of("parties", List.of(below.party)))
                .expect(204);
        Body scope = TestPartner.scope("commission", "ship", "authorise").and("products", List.of(product));
        MAKER.authorise(scope);
        String given = SUPPLIER.list("delegations").stream()
                .filter(row -> row.toString().contains(product))
                .findFirst()
                .orElseThrow()
                .getString("id");
        Body request = scope.and("authorisation", given).and("to", below.party);
        assertThat(SUPPLIER.post("delegations", request.and("acts", List.of("commission", "sell")))
                        .faults())
                .containsExactly("part.beyond");
        SUPPLIER.record("delegations", request.and("acts", List.of("commission", "ship")));
        return given;
    }

    private static void onlyTheManufacturerReadsConfidentialValues(TestSupply supply) {
        long height = PublicLog.height();
        ApiClient below = supply.maker().supplier;
        below.record(
                "partrecords",
                supply.record(0, "U-1")
                        .and("values", List.of(value("length", "10.01", "mm"), value("hardness", "62.5", "[HRC]"))));
        below.record("shipments", supply.parts().all().and("to", MAKER.party).in(TestPartner.REGION));

        String path = "partrecords/" + supply.parts().ref() + "/0";
        JsonObject whole = BRAND.admin.list(path).getFirst();
        JsonObject slice = SUPPLIER.list(path).getFirst();
        assertThat(whole.getJsonArray("values").toString()).contains("10.01", "62.5");
        assertThat(whole.getJsonArray("sealed")).isEmpty();
        assertThat(slice.toString()).contains("10.01").doesNotContain("62.5");
        assertThat(slice.getJsonArray("sealed").toString()).contains("hardness");
        assertThat(List.of(commitment(slice), commitment(whole))).containsOnly(whole.getString("commitment"));
        PublicLog log = PublicLog.after(height);
        assertThat(log.contains(commitment(whole))).isTrue();
        assertThat(List.of("[HRC]", "62.5", "10.01", "\"U-1\"")).noneMatch(log::contains);
    }

    /** H("jitrace/v1/open\n" ‖ salt ‖ record), computed here from the opened record. */
    private static String commitment(JsonObject record) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes("jitrace/v1/open\n".getBytes(StandardCharsets.US_ASCII));
        bytes.writeBytes(HexFormat.of().parseHex(record.getString("salt")));
        bytes.writeBytes(record.getString("content").getBytes(StandardCharsets.UTF_8));
        return Hash.over(bytes.toByteArray()).hex();
    }

    private static JsonObject commit(String file) {
        String id =
                SUPPLIER.csv("partrecords/imports", file).expect(201).object().getString("id");
        return SUPPLIER.post("partrecords/imports/" + id + "/commits", Body.EMPTY.in(TestPartner.REGION))
                .expect(202)
                .object();
    }

    private static Body value(String name, String value, String unit) {
        return Body.of("name", name).and("value", value).and("unit", unit);
    }
}
