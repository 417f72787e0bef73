package com.jitrace.app.web.rest.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.TestFoundry;
import com.jitrace.app.web.rest.TestGate;
import com.jitrace.app.web.rest.TestSupply;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;

/** A sheet of parts says the same, whether its rows have codes or get them. */
class PartSheetsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Packs");
    private static final TestPartner MAKER = BRAND.newPartner("Cells");
    private static final String PAST = "2020-03-01";
    private static final String FUTURE = "2099-03-01";

    @Test
    void aSignedInSuppliersExpiredLotIsPutAsideUntilTheManufacturerCorrectsItsDay() {
        Batch cells = TestSupply.drawn(BRAND, MAKER, 4).parts();
        String header = "code,批号,炉号,有效期,length [mm]";
        register(
                MAKER.supplier,
                header,
                cells.code(0) + ",C1,H1," + PAST + ",10",
                cells.code(1) + ",C2,H1," + PAST + ",10");
        // the manufacturer has no part of this lot yet
        register(MAKER.supplier, header, cells.code(1) + ",C2,H1," + FUTURE + ",10");
        MAKER.delivers(cells.items(0, 1));

        assertThat(record(cells.ref(), 0).getString("content")).contains("\"heat\":\"H1\",\"lot\":\"C1\"");
        TestGate gate = TestGate.open(BRAND, cells.product());
        TestGate.assertDecision(gate.scan(cells.code(0)), "QUARANTINE", "AGAINST_RULE");
        TestGate.assertDecision(gate.scan(cells.code(1)), "ACCEPT");

        String corrected = cells.code(0) + ",C1,H1," + FUTURE + ",10";
        assertThat(faults(MAKER.supplier, header, corrected, cells.code(2) + ",c1,H1," + FUTURE + ",10"))
                .containsExactly("sheet.other-day", "sheet.other-day");
        assertThat(faults(BRAND.admin, header, cells.code(0) + ",C1,H1," + PAST + ",10"))
                .containsExactly("REGISTERED_ALREADY");
        register(BRAND.admin, header, corrected);
        TestGate.assertDecision(gate.scan(cells.code(0)), "ACCEPT");
    }

    @Test
    void aSingleRecordHasItsLotsHeatAndDaysToo() {
        TestSupply supply = TestSupply.drawn(BRAND, MAKER, 2);
        Body record = supply.record(0, "S0").and("expires", PAST);
        assertThat(MAKER.supplier.post("partrecords", record).faults()).containsExactly("part.days-need-lot");
        MAKER.supplier.record("partrecords", record.and("lot", "C1").and("heat", "H1"));
        MAKER.delivers(supply.parts().items(0, 0));

        assertThat(record(supply.parts().ref(), 0).getString("content")).contains("\"heat\":\"H1\"");
        TestGate.assertDecision(
                TestGate.open(BRAND, supply.parts().product())
                        .scan(supply.parts().code(0)),
                "QUARANTINE",
                "AGAINST_RULE");
        assertThat(MAKER.supplier
                        .post(
                                "partrecords",
                                supply.record(1, "S1").and("lot", "C1").and("expires", FUTURE))
                        .faults())
                .containsExactly("sheet.other-day");
    }

    @Test
    void aRowWithACodeAndAQuantityTakesTheFollowingCodesOfALot() {
        Batch cells = TestSupply.drawn(BRAND, MAKER, 10).parts();
        BRAND.admin
                .post("parts/" + cells.product(), Body.of("tracing", "LOT").and("characteristics", List.of()))
                .expect(200);
        APPLICATION.settleAndPublish();
        String header = "code,lot,box,quantity";
        assertThat(faults(
                        MAKER.supplier,
                        header,
                        cells.code(2) + ",C1,1,4",
                        cells.code(0) + ",C1,2,3",
                        cells.code(6) + ",C1,3,5"))
                .containsExactly("CODE_TWICE", "PIECES");
        register(MAKER.supplier, header, cells.code(2) + ",C1,1,4", cells.code(6) + ",C1,2,4");
        assertThat(faults(MAKER.supplier, header, cells.code(0) + ",C1,3,3")).containsExactly("REGISTERED_ALREADY");
        MAKER.delivers(cells.items(2, 9));
        assertThat(boxes(cells.ref(), 2, 9)).containsExactly("2-5 C1 1", "6-9 C1 2");
    }

    @Test
    void headingsTotalsAndSignaturesAreNoPartsAtEitherDoor() {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "PIECE");
        Reply sheet = foundry.send(
                        "序列号,批号,wall",
                        "第一车间,,",
                        "A1,L1,12",
                        "A2,L1,12.5",
                        "平均值,,12.25",
                        "合计,2件,",
                        ",审核：,",
                        "检验员：,张三,审核：李四")
                .expect(200);
        assertThat(sheet.object().getInt("added")).isEqualTo(2);
        assertThat(sheet.text()).contains("left out (2, 5, 8)", "left out (6, 7)");
        assertThat(foundry.send("序列号,批号,wall", "Shafts,,", "A3,L1,12").faults()).containsExactly("sheet.only-a-name");

        Batch cells = TestSupply.drawn(BRAND, MAKER, 1).parts();
        assertThat(faults(MAKER.supplier, "code,批号,length [mm]", "第一车间,,", cells.code(0) + ",L1,10", "合计,,1", ",审核：,"))
                .isEmpty();
    }

    @Test
    void eachBoxOfALotIsARecordAndItsNumberTellsAFurtherDelivery() {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "PIECE");
        String header = "批号,箱号,数量（只）,wall";
        String batch = enter(foundry, header, "L1,1,10,12", "L1,2,10,12", "L2,1,5,12");
        assertThat(boxes(batch, 0, 10, 24)).containsExactly("0-9 L1 1", "10-19 L1 2", "20-24 L2 1");

        Reply further = foundry.send(header, "L1,2.0,10,12", "L1,3,10,12").expect(200);
        assertThat(further.object().getInt("added")).isOne();
        assertThat(further.text()).contains("sheet.lot-repeated", "sheet.lot-further");
        assertThat(foundry.send(header, "L1,1,9,12", "L3,1,5,12", "L3,1,5,12").faults())
                .containsExactly("sheet.lot-recorded", "sheet.part-twice");
    }

    @Test
    void boxesWithoutNumbersAreRecognisedByTheirLotQuantityAndValues() {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "LOT");
        String header = "lot,quantity,wall";
        String batch = enter(foundry, header, "L1,10,12", "L1,10,12", "L1,4,12.5");
        assertThat(boxes(batch, 0, 10, 20)).containsExactly("0-9 L1 ", "10-19 L1 ", "20-23 L1 ");

        Reply again = foundry.send(header, "L1,4,12.5", "L1,10,12", "L1,10,12", "L2,1,12")
                .expect(200);
        assertThat(again.object().getInt("added")).isOne();
        assertThat(again.text()).contains("sheet.lot-repeated");
        assertThat(foundry.send(header, "L1,10,12", "L1,10,12", "L1,10,12").faults())
                .containsExactly("sheet.lot-recorded");
        assertThat(foundry.send("lot,wall", "L4,12", "L4,12.5").faults()).containsExactly("sheet.part-twice");
    }

    @Test
    void aQuantityIsNeverGuessed() {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "LOT");
        assertThat(foundry.send("lot;quantity;wall", "L1;2.000;12").faults()).containsExactly("sheet.quantity-unclear");
        assertThat(foundry.send("lot,数量,单位,wall [mm]", "L1,2,箱,12").faults()).contains("sheet.quantity-unit");
        assertThat(foundry.send("lot,Qty (kg),wall", "L1,2,12").faults()).containsExactly("sheet.quantity-unit");
        grant(foundry, 200_000);
        assertThat(foundry.send("lot,quantity,wall", "L1,60001,12").faults()).containsExactly("sheet.quantity");
        assertThat(BRAND.user
                        .csv(
                                "dry-runs/supplier-sheets" + foundry.query(),
                                "lot,quantity,wall",
                                "L1,60000,12",
                                "L2,60000,12")
                        .text())
                .contains("order.licence");
        String batch = enter(foundry, "lot;quantity;wall", "L1;2,000;12.5", "L2;25.000;12", "L3;7 pcs;12");
        assertThat(boxes(batch, 0, 2000, 2025)).containsExactly("0-1999 L1 ", "2000-2024 L2 ", "2025-2031 L3 ");
    }

    @Test
    void aQuantityThatIsMergedOverTheSamplesOfALotIsNotCountedForEach() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "Test", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Report");
            List<String> cells = List.of("批号", "数量", "wall", "L1", "20", "12");
            for (int at = 0; at < cells.size(); at++) {
                sheet.value(at / 3, at % 3, cells.get(at));
            }
            sheet.value(2, 2, "12.5");
            sheet.range(1, 0, 2, 0).merge();
            sheet.range(1, 1, 2, 1).merge();
        }
        String path =
                "supplier-sheets" + TestFoundry.listed(BRAND, false, "LOT").query();
        assertThat(BRAND.user
                        .upload(
                                path,
                                "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
                                bytes.toByteArray())
                        .faults())
                .containsExactly("sheet.no-quantity");
    }

    @Test
    void aColumnOfUnitsCountsAtBothDoors() {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "PIECE");
        assertThat(record(enter(foundry, "serial,wall,unit", "U1,1.2,cm"), 0)
                        .getJsonArray("values")
                        .toString())
                .contains("\"12\"");
        Batch cells = TestSupply.drawn(BRAND, MAKER, 1).parts();
        JsonObject run = MAKER.supplier
                .csv("partrecords/imports", "code,length,unit", cells.code(0) + ",1,cm")
                .expect(201)
                .object();
        assertThat(run.getJsonArray("faults")).isEmpty();
        assertThat(run.getJsonArray("notes")).isEmpty();
    }

    /** More pieces than one batch of the chain can commission, pack and ship. */
    @Test
    void aLargeSheetIsDividedBetweenBatchesAndRecordedWhole() {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "LOT");
        grant(foundry, 70_000);
        List<String> lines = new ArrayList<>(List.of("批号,数量,生产日期,有效期,wall (mm)"));
        for (int lot = 0; lot < 35; lot++) {
            lines.add("D%d,2000,%s,%s,12".formatted(lot, PAST, FUTURE));
        }
        List<String> batches = foundry.send(lines.toArray(String[]::new))
                .expect(200)
                .object()
                .getJsonArray("ids")
                .getValuesAs(JsonString::getString);
        APPLICATION.settleAndPublish();
        assertThat(boxes(batches.getFirst(), 0, 59_999)).containsExactly("0-1999 D0 ", "58000-59999 D29 ");
        assertThat(boxes(batches.getLast(), 9_999)).containsExactly("8000-9999 D34 ");
        assertThat(BRAND.admin.list("supplier-sheets"))
                .filteredOn(sheet -> batches.contains(sheet.getString("batch")))
                .extracting(sheet -> sheet.getInt("pieces") + " " + sheet.getString("state"))
                .containsExactlyInAnyOrder("60000 FINAL", "10000 FINAL");
    }

    private static void grant(TestFoundry foundry, int codes) {
        BRAND.admin
                .post(
                        "allotments",
                        Body.of("party", foundry.party())
                                .and("product", foundry.part())
                                .and("codes", codes))
                .expect(200);
    }

    /** Returns the new batch. */
    private static String enter(TestFoundry foundry, String... lines) {
        String batch =
                foundry.send(lines).expect(200).object().getJsonArray("ids").getString(0);
        APPLICATION.settleAndPublish();
        return batch;
    }

    private static void register(ApiClient sender, String... lines) {
        String id =
                sender.csv("partrecords/imports", lines).expect(201).object().getString("id");
        sender.post("partrecords/imports/" + id + "/commits", Body.EMPTY.in(TestPartner.REGION))
                .expect(202);
        APPLICATION.settleAndPublish();
    }

    private static List<String> faults(ApiClient sender, String... lines) {
        return sender.csv("partrecords/imports", lines).expect(201).rows("faults").stream()
                .map(fault -> fault.getString("code"))
                .toList();
    }

    private static JsonObject record(String batch, int index) {
        return BRAND.admin.list("partrecords/" + batch + "/" + index).getFirst();
    }

    /** The items, lot and serial of the records of these items. */
    private static List<String> boxes(String batch, Integer... indexes) {
        return List.of(indexes).stream()
                .map(index -> record(batch, index))
                .map(one -> one.getString("subject").substring(batch.length() + 1) + " " + one.getString("lot") + " "
                        + one.getString("serial"))
                .toList();
    }
}
