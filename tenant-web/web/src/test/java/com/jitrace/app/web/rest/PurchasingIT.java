package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Programs of a manufacturer and its supplier handle orders, returns and claims; other organisations find nothing of them. */
class PurchasingIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner MAKER = BRAND.newPartner("Forge");
    private static final ApiClient OTHER_SUPPLIER = BRAND.partner().supplier;
    private static final ApiClient OTHER_BRAND = TestBrand.fresh("Rival").admin;

    private final TestSupply supply = TestSupply.drawn(BRAND, MAKER, 2);
    private final Batch parts = supply.parts();

    @Test
    void anOrderIsPlacedPromisedAndCancelled() {
        Body order = Body.of("party", MAKER.party)
                .and("product", parts.product())
                .and("number", "PO 27/1-订")
                .and("pieces", 5)
                .and("due", inDays(10));
        String id = BRAND.user.post("part-orders", order).expect(201).object().getString("id");
        assertThat(BRAND.user.post("part-orders", order).faults()).containsExactly("purchasing.not.NUMBER_TAKEN");
        assertThat(BRAND.user.post("part-orders", order.and("due", "soon")).problem(400))
                .isEqualTo("FIELD_FORM");
        assertThat(OTHER_BRAND.post("part-orders", order).faults()).containsExactly("purchasing.not.NOT_GRANTED");
        assertThat(row(MAKER.supplier, "part-orders/received", "id", id)).doesNotContainKey("promised");
        assertThat(OTHER_SUPPLIER.list("part-orders/received")).isEmpty();
        assertThat(OTHER_BRAND.list("part-orders")).isEmpty();

        String promises = "part-orders/" + id + "/promises";
        Body day = Body.of("day", inDays(12));
        OTHER_SUPPLIER.post(promises, day).expect(404);
        BRAND.admin.post(promises, day).expect(403);
        assertThat(MAKER.supplier.post(promises, Body.of("day", inDays(-5))).faults())
                .containsExactly("purchasing.not.DAY");
        MAKER.supplier.post(promises, day).expect(204);
        assertThat(row(BRAND.user, "part-orders", "id", id))
                .containsAllEntriesOf(order.and("promised", inDays(12))
                        .and("promisedLate", true)
                        .and("state", "CONFIRMED")
                        .json());

        String cancellations = "part-orders/" + id + "/cancellations";
        OTHER_BRAND.post(cancellations, Body.EMPTY).expect(404);
        for (String unknown : List.of("x", "AAAA", "5Lit5paHLeS4rS3mloc")) {
            BRAND.user
                    .post("part-orders/" + unknown + "/cancellations", Body.EMPTY)
                    .expect(404);
        }
        BRAND.user.post(cancellations, Body.EMPTY).expect(204);
        assertThat(BRAND.user.post(cancellations, Body.EMPTY).faults()).containsExactly("purchasing.not.NOT_OPEN");
        assertThat(row(MAKER.supplier, "part-orders/received", "id", id).getString("state"))
                .isEqualTo("CANCELLED");
    }

    @Test
    void partsCountForTheOrderThatTheirShipmentNames() {
        TestSupply shafts = TestSupply.drawn(BRAND, MAKER, 4);
        Batch pieces = shafts.parts();
        Body order = Body.of("party", MAKER.party).and("product", pieces.product());
        BRAND.user
                .post(
                        "part-orders",
                        order.and("number", "EARLY").and("pieces", 3).and("due", inDays(5)))
                .expect(201);
        BRAND.user
                .post(
                        "part-orders",
                        order.and("number", "LATE").and("pieces", 1).and("due", inDays(20)))
                .expect(201);
        TestGate gate = TestGate.open(BRAND, pieces.product());
        List<String> numbers = List.of("late", "LATE", "the supplier's own number");

        for (int index = 0; index < 4; index++) {
            shafts.register(index, "10");
            Body piece = pieces.items(index, index);
            MAKER.delivers(index < 3 ? piece.and("advice", Body.of("order", numbers.get(index))) : piece);
            TestGate.assertDecision(gate.scan(pieces.code(index)), "ACCEPT");
        }

        assertThat(BRAND.user.list("part-orders"))
                .filteredOn(row -> row.getString("product").equals(pieces.product()))
                .extracting(row -> row.getString("number") + " " + row.getInt("delivered"))
                .as("the second piece is more than its order asked for, and closes no other")
                .containsExactlyInAnyOrder("LATE 1", "EARLY 2");
    }

    @Test
    void aCaseIsOpenedAndItsBadPartGoesBack() {
        supply.register(0, "10");
        supply.register(1, "10.5");
        String unit = MAKER.distributor
                .record("packings", parts.all().in(TestPartner.REGION))
                .getString("unit");
        MAKER.delivers(Body.of("unit", unit));
        TestGate.assertDecision(TestGate.open(BRAND, parts.product()).scan(unit), "QUARANTINE", "OUT_OF_TOLERANCE");
        assertThat(row(BRAND.clerk, "quarantined-goods", "goods", unit).getInt("parts"))
                .isEqualTo(2);
        assertThat(OTHER_BRAND.list("quarantined-goods")).isEmpty();
        BRAND.clerk.get("quarantined-goods?page=0").expect(400);

        OTHER_BRAND.post("quarantined-goods/openings", Body.of("unit", unit)).expect(404);
        assertThat(BRAND.clerk
                        .post("quarantined-goods/openings", Body.of("unit", unit))
                        .expect(200)
                        .object())
                .isEqualTo(Body.of("accepted", 1).and("quarantined", 1).json());
        APPLICATION.settleAndPublish();

        String bad = parts.ref() + "/1";
        Body back = Body.of("goods", bad).and("words", "too long");
        OTHER_BRAND.post("part-returns", back).expect(404);
        assertThat(BRAND.clerk.post("part-returns", back.and("words", " ")).faults())
                .containsExactly("receiving.words");
        assertThat(BRAND.clerk.post("part-returns", back).expect(200).object().getInt("parts"))
                .isEqualTo(1);
        APPLICATION.settleAndPublish();

        JsonObject coming = row(MAKER.supplier, "part-returns", "label", bad);
        assertThat(coming.getString("words")).isEqualTo("too long");
        String receipts = "part-returns/" + coming.getString("id") + "/receipts";
        assertThat(OTHER_SUPPLIER.list("part-returns")).isEmpty();
        OTHER_SUPPLIER.post(receipts, Body.EMPTY).expect(404);
        MAKER.supplier.record(receipts, Body.EMPTY.in(TestPartner.REGION));
        assertThat(MAKER.supplier.list("part-returns")).isEmpty();
    }

    @Test
    void aNoticeGoesToTheSupplierWhoAnswersOnce() {
        supply.register(0, "10");
        MAKER.delivers(parts.items(0, 0));
        BRAND.admin.record("receipts", parts.items(0, 0).in("DE-BY"));
        Body fault = Body.of("of", parts.code(0))
                .and("words", "cracked")
                .and("remedy", "replace")
                .and("severity", "MAJOR");
        String notice = "quality-notices/"
                + BRAND.user.post("quality-notices", fault).expect(201).object().getString("id");

        OTHER_BRAND.post(notice + "/claims", Body.EMPTY).expect(404);
        OTHER_BRAND.get(notice + "/claims").expect(404);
        assertThat(BRAND.user.post(notice + "/claims", Body.of("days", 0)).faults())
                .containsExactly("quality.send.DAYS");
        String id = BRAND.user
                .post(notice + "/claims", Body.EMPTY)
                .expect(201)
                .rows()
                .getFirst()
                .getString("id");
        assertThat(row(MAKER.supplier, "claims", "id", id))
                .containsAllEntriesOf(Body.of("items", List.of(parts.ref() + "/0"))
                        .and("due", inDays(7))
                        .and("state", "SENT")
                        .json())
                .doesNotContainKey("answer");

        String claim = "claims/" + id;
        Body answer = Body.of("accepted", true).and("words", "worn tool");
        assertThat(OTHER_SUPPLIER.list("claims")).isEmpty();
        OTHER_SUPPLIER.post(claim + "/readings", Body.EMPTY).expect(404);
        OTHER_SUPPLIER.post(claim + "/answers", answer).expect(404);
        assertThat(MAKER.supplier
                        .post(claim + "/readings", Body.EMPTY)
                        .expect(200)
                        .object()
                        .getString("state"))
                .isEqualTo("READ");
        MAKER.supplier.post(claim + "/answers", answer).expect(204);
        assertThat(MAKER.supplier.post(claim + "/answers", answer).faults()).containsExactly("quality.answer.NOT_OPEN");

        assertThat(BRAND.user.post(notice + "/holds", Body.EMPTY).expect(200).object())
                .containsOnlyKeys("state", "holds");
        assertThat(BRAND.admin
                        .post(notice + "/recalls", Body.of("reason", "cracks").and("remedy", "return it"))
                        .expect(200)
                        .object())
                .containsOnlyKeys("state", "approvals");
        assertThat(BRAND.admin
                        .post(notice + "/closings", Body.of("words", "replaced"))
                        .expect(200)
                        .object())
                .containsOnlyKeys("state", "made");
        JsonObject closed = BRAND.user.read(notice);
        assertThat(closed)
                .containsAllEntriesOf(row(BRAND.user, "quality-notices", "id", closed.getString("id")))
                .containsKeys("of", "held", "lot", "items", "steps", "told", "reach");
        JsonObject settled = row(BRAND.user, notice + "/claims", "id", id);
        assertThat(settled.getString("state")).isEqualTo("SETTLED");
        assertThat(settled.getJsonObject("answer")).containsAllEntriesOf(answer.json());
    }

    private static JsonObject row(ApiClient who, String path, String field, String value) {
        return who.list(path).stream()
                .filter(one -> one.getString(field).equals(value))
                .findFirst()
                .orElseThrow();
    }

    private static String inDays(int days) {
        return LocalDate.ofInstant(APPLICATION.clock().instant(), ZoneOffset.UTC)
                .plusDays(days)
                .toString();
    }
}
