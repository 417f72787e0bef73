package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A line packs by scans, or sends a file of what it has packed. */
class PackingLineIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Bottling");
    private static final String WINE = BRAND.product("Wine");
    private static final AtomicInteger SERIAL = new AtomicInteger();
    private static final String STATION = "packing-station";
    private static final String FILES = "packing-files?region=CN-SC";

    private static String label() {
        return Sscc.withCheck("3950600%010d".formatted(SERIAL.incrementAndGet()))
                .value();
    }

    private static Reply scan(String code) {
        return BRAND.user.post(STATION + "/scans", Body.of("code", code));
    }

    /** What a French scanner types for the code's digits on an American keyboard. */
    private static String withShiftedDigits(String code) {
        return code.chars()
                .mapToObj(symbol ->
                        Character.toString(Character.isDigit(symbol) ? ")!@#$%^&*(".charAt(symbol - '0') : symbol))
                .collect(Collectors.joining());
    }

    private static String awaits(Reply reply) {
        return reply.expect(200).object().getString("awaits");
    }

    private static int itemsIn(String unit) {
        APPLICATION.settleAndPublish();
        return BRAND.admin
                .record("shipments", Body.of("unit", unit).and("to", BRAND.partner().party))
                .getInt("items");
    }

    private static String job(Reply started) {
        APPLICATION.settleAndPublish();
        JsonObject job = BRAND.user.read("jobs/" + started.expect(202).object().getString("job"));
        return (job.getString("state") + " " + job.getString("reason")).strip();
    }

    @AfterEach
    void finish() {
        BRAND.user.send("DELETE", STATION).expect(204);
    }

    @Test
    void itemsFillCasesAndCasesAPalletAndWrongScansChangeNothing() {
        Batch wine = BRAND.issued(WINE, 5);
        String foreign = TestBrand.shared()
                .issued(TestBrand.shared().product("Foreign wine"), 1)
                .code(0);
        String water = BRAND.issued(BRAND.product("Water"), 1).code(0);
        String first = label();
        String pallet = label();
        assertThat(scan(wine.code(0)).faults()).containsExactly("line.not-started");
        assertThat(BRAND.user.post(STATION, Body.of("itemsPerCase", 0)).faults())
                .containsExactly("line.sizes");
        BRAND.user
                .post(
                        STATION,
                        Body.of("itemsPerCase", 2)
                                .and("casesPerPallet", 2)
                                .and("lot", "L7")
                                .in("CN-SC"))
                .expect(200);
        BRAND.admin.get(STATION).expect(404);
        scan(wine.code(0)).expect(200);
        assertThat(Stream.of(wine.code(0), wine.mistyped(1), foreign, water, first)
                        .flatMap(code -> scan(code).faults().stream()))
                .containsExactly(
                        "line.scanned-twice",
                        "capture.mistyped",
                        "line.not-own",
                        "line.other-product",
                        "line.item-awaited");
        assertThat(BRAND.user.read(STATION + "?lang=en").getString("prompt")).isEqualTo("Scan item 2 of 2");
        scan(wine.code(4)).expect(200);
        assertThat(awaits(BRAND.user.send("POST", STATION + "/reversals"))).isEqualTo("ITEM");
        assertThat(awaits(scan(wine.code(3)))).isEqualTo("CASE_LABEL");
        assertThat(scan(wine.code(1)).faults()).containsExactly("line.label-awaited");
        assertThat(awaits(scan("]C100" + first))).isEqualTo("ITEM");
        assertThat(scan(wine.code(3)).text()).contains(wine.code(3) + " is packed in " + first);
        scan(wine.code(1)).expect(200);
        assertThat(awaits(BRAND.user.send("POST", STATION + "/closings"))).isEqualTo("CASE_LABEL");
        assertThat(scan(first).faults()).containsExactly("line.number-in-use");
        assertThat(awaits(scan(label()))).isEqualTo("PALLET_LABEL");
        assertThat(awaits(scan(pallet))).isEqualTo("ITEM");
        assertThat(itemsIn(pallet)).isEqualTo(3);
        assertThat(wine.verdict(3).getJsonObject("lot").getString("label")).isEqualTo("L7");
        assertThat(wine.state(4)).isEqualTo("NOT_RELEASED");
    }

    @Test
    void theKeyboardIsBlamedOnlyIfTheScannerMeantAnIssuedCode() {
        String issued = BRAND.issued(WINE, 5).codes().stream()
                .filter(code -> !withShiftedDigits(code).equals(code))
                .findFirst()
                .orElseThrow();
        BRAND.user
                .post(STATION, Body.of("itemsPerCase", 2).and("lot", "L8").in("CN-SC"))
                .expect(200);
        assertThat(scan(withShiftedDigits(issued)).faults()).containsExactly("capture.keyboard");
        assertThat(scan(withShiftedDigits(Batch.UNKNOWN_CODE)).faults()).containsExactly("capture.mistyped");
    }

    @Test
    void anItemThatWasSoldMeanwhileLeavesTheCaseAndFullUnitsGetNumbers() {
        Batch wine = BRAND.released(WINE, 3);
        BRAND.user
                .post(
                        STATION,
                        Body.of("itemsPerCase", 2).and("casesPerPallet", 1).and("numbered", true))
                .expect(200);
        scan(wine.code(0)).expect(200);
        BRAND.admin.record("sales", wine.items(0, 0).in("CN-SC"));
        assertThat(scan(wine.code(1)).faults()).containsExactly("capture.sold", "line.take-out");
        JsonArray closed = scan(wine.code(2)).expect(200).object().getJsonArray("closed");
        assertThat(closed).hasSize(2);
        assertThat(itemsIn(closed.getString(0))).isEqualTo(2);
    }

    @Test
    void aFileWithFaultsNamesEachRowAndRecordsNothing() {
        Batch wine = BRAND.issued(WINE, 7);
        BRAND.admin.record("releases", wine.items(5, 6).and("lot", "Old"));
        String box = label();
        String units = ";" + box + ";" + label() + ";";
        assertThat(BRAND.user
                        .csv(
                                FILES,
                                "瓶码;箱码;托盘码;批号",
                                wine.code(0) + units,
                                wine.code(0) + units,
                                wine.mistyped(1) + units,
                                wine.code(2) + ";3.95E+17;;",
                                wine.code(3) + ";" + box + ";;",
                                wine.code(4) + ";" + label() + ";" + box + ";",
                                wine.code(5) + units + "New",
                                wine.code(6) + units + "Old")
                        .faultsWithSubjects())
                .containsExactly(
                        "row 3 list.twice",
                        "row 4 capture.mistyped",
                        "row 5 line.case-number",
                        "row 6 line.two-pallets",
                        "row 7 line.case-and-pallet",
                        "row 8 line.other-lot");
        assertThat(BRAND.user.csv(FILES, "code,lot", wine.code(0) + ",L").faults())
                .containsExactly("import.column-missing");
        APPLICATION.settleAndPublish();
        assertThat(wine.state(0)).isEqualTo("NOT_RELEASED");
    }

    @Test
    void anSsccThatWasFormattedAsANumberIsReadUnlessItHasLostDigits() {
        Batch wine = BRAND.issued(WINE, 2);
        String header = "code;case;pallet";
        Reply cut = BRAND.user.csv(FILES, header, wine.code(0) + ";395,060,070,000,001,000;");
        assertThat(cut.faults()).containsExactly("line.case-number");
        assertThat(cut.text()).contains("A spreadsheet has cut");

        assertThat(job(BRAND.user.csv(
                        FILES,
                        header,
                        wine.code(0) + ";395060070000001122.0;395,060,070,000,001,238",
                        wine.code(1) + ";395060070000001122;395.060.070.000.001.238")))
                .isEqualTo("DONE");
        assertThat(itemsIn("395060070000001238")).isEqualTo(2);
    }

    @Test
    void aFileThatIsSentTwiceIsRecordedOnceAndTheNextOneFillsItsPallet() {
        Batch wine = BRAND.issued(WINE, 2);
        String pallet = label();
        String[] file = {"code,case,pallet", wine.code(0) + "," + label() + "," + pallet};
        assertThat(List.of(BRAND.user.csv(FILES, file), BRAND.user.csv(FILES, file)))
                .map(PackingLineIT::job)
                .containsExactlyInAnyOrder("DONE", "FAILED line.file-outdated");
        assertThat(BRAND.user.csv(FILES, file).faults()).containsExactly("line.number-in-use");
        assertThat(job(BRAND.user.csv(FILES, file[0], wine.code(1) + "," + label() + "," + pallet)))
                .isEqualTo("DONE");
        assertThat(itemsIn(pallet)).isEqualTo(2);
    }

    private static String lotOf(Batch batch) {
        return BRAND.admin.list("lots?q=" + batch.gtin()).stream()
                .map(lot -> lot.getString("lot") + " " + lot.getInt("items") + " " + lot.getString("expires", "never"))
                .collect(Collectors.joining(", "));
    }

    @Test
    void lotAndExpiryComeFromColumnsOrScansAndAreNeverChanged() {
        Batch syrup = BRAND.issued(BRAND.product("Syrup"), 4);
        String scan = "(01)" + syrup.gtin() + "(17)%s(10)B17(21)%s,(00)%s";
        assertThat(job(BRAND.user.csv(
                        FILES,
                        "Serial Number,Case SSCC,Batch,Expiry",
                        syrup.code(0) + "," + label() + ",B17,JAN 2039")))
                .isEqualTo("DONE");
        assertThat(job(BRAND.user.csv(FILES, "code,SSCC", scan.formatted("390131", syrup.code(1), label()))))
                .isEqualTo("DONE");

        assertThat(BRAND.user
                        .csv(
                                FILES,
                                "code,case,lot",
                                scan.formatted("400131", syrup.code(2), label()) + ",",
                                scan.formatted("390131", syrup.code(3), label()) + ",B18")
                        .faultsWithSubjects())
                .containsExactly("row 2 capture.other-day", "row 3 capture.label-other-lot");
        assertThat(BRAND.user
                        .csv(FILES, "code,case,expiry", syrup.code(2) + "," + label() + ",2039-01")
                        .faults())
                .containsExactly("capture.expiry-needs-lot");
        BRAND.user.post(STATION, Body.of("itemsPerCase", 2)).expect(200);
        assertThat(scan("(01)" + syrup.gtin() + "(10)B17(21)" + syrup.code(2)).faults())
                .containsExactly("line.lot-on-label");
        assertThat(lotOf(syrup)).isEqualTo("B17 2 2039-01-31");
    }

    @Test
    void aStationKeepsTheExpiryOfItsScans() {
        Batch drops = BRAND.issued(BRAND.product("Drops"), 2);
        String printed = "(01)" + drops.gtin() + "(17)%s(10)B19(21)%s";
        BRAND.user.post(STATION, Body.of("itemsPerCase", 2).and("lot", "B19")).expect(200);
        scan(printed.formatted("390131", drops.code(0))).expect(200);
        assertThat(scan(printed.formatted("400131", drops.code(1))).faults()).containsExactly("capture.other-day");
        scan(drops.code(1)).expect(200);
        scan(label()).expect(200);
        TestApplication.running().settle();

        assertThat(lotOf(drops)).isEqualTo("B19 2 2039-01-31");
    }

    @Test
    void aRejectedRowIsNotReleasedAndAnUnclearStatusIsAskedAbout() {
        Batch wine = BRAND.issued(WINE, 2);
        String box = "," + label() + ",";
        assertThat(BRAND.user
                        .csv(FILES, "code,case,Status", wine.code(0) + box + "3")
                        .faults())
                .containsExactly("table.status-unclear");
        assertThat(BRAND.user
                        .csv(FILES, "code,case,Status", wine.code(0) + box + "OK", wine.code(0) + box + "NOK")
                        .faults())
                .containsExactly("line.rejected-later");

        assertThat(job(BRAND.user.csv(
                        FILES,
                        "code,case,Status",
                        wine.code(0) + box + "OK",
                        wine.code(1) + box + "Rejected",
                        "NOREAD,,NG")))
                .isEqualTo("DONE");
        assertThat(List.of(wine.state(0), wine.state(1))).containsExactly("OPEN", "NOT_RELEASED");
    }

    @Test
    void pairsOfParentAndChildFillCasesAndPallets() {
        Batch wine = BRAND.issued(WINE, 2);
        String box = label();
        String pallet = label();
        assertThat(job(BRAND.user.csv(
                        FILES, "Parent,Child", box + "," + wine.code(0), box + "," + wine.code(1), pallet + "," + box)))
                .isEqualTo("DONE");
        assertThat(itemsIn(pallet)).isEqualTo(2);
    }

    @Test
    void aJobWithoutAStagedFileAsksForTheFileAgain() {
        String job = BRAND.organisation.as(
                Role.BRAND_USER,
                () -> APPLICATION
                        .the(UnitOfWork.class)
                        .inTransaction(() -> APPLICATION
                                .the(JobService.class)
                                .start(new JobRequest("packing", "1", CanonicalJson.EMPTY, 1))
                                .id()));
        APPLICATION.settleAndPublish();
        assertThat(BRAND.user.get("jobs/" + job).text()).contains("import.file-gone");
    }
}
