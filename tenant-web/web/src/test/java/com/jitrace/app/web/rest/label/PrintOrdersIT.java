package com.jitrace.app.web.rest.label;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.printing.PrintOrder;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.AtOnce;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Print orders between a brand and its printer, on good days and bad ones. */
class PrintOrdersIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Printed estate");
    private static final TestPartner PRESS = BRAND.newPartner("Press");
    private static final ApiClient PRINTER = PRESS.distributor;
    private static final String WINE = BRAND.product("Labelled wine");

    private final Batch wine = BRAND.issued(WINE, 20);

    @BeforeAll
    static void authorise() {
        PRESS.authorise(TestPartner.scope("observe"));
    }

    @Test
    void wastedCodesAreCancelledAndTheGoodOnesReleasedWithTheirLot() throws IOException {
        BRAND.admin
                .post("lots", Body.of("product", WINE).and("lot", "L-7").and("expires", "2039-03-31"))
                .expect(200);
        APPLICATION.settleAndPublish();
        String order = approved(request().and("lot", "l-7"));
        Reply archive = PRINTER.get(order + "/archive").expect(200);
        assertThat(Hash.over(archive.bytes()).hex())
                .isEqualTo(PRINTER.read(order).getString("sha256"));
        List<String> row = List.of(firstFile(archive).lines().toList().get(3).split(",", -1));
        assertThat(row.get(3)).endsWith("/10/L-7/21/" + wine.code(2) + "?17=390331");

        assertThat(report(order, 16, "1-3").faults()).containsExactly("print.sum-bad");
        assertThat(report(order, 16, "0, 21", wine.mistyped(1), Batch.UNKNOWN_CODE)
                        .expect(422)
                        .text())
                .contains("“0”", "“21”", wine.mistyped(1), Batch.UNKNOWN_CODE);
        report(order, 19, "20").expect(200);
        report(order, 15, row.get(3), row.get(4), "5，8 – 9", wine.ref() + " no. 12")
                .expect(200);
        assertThat(wine.state(2)).isNotEqualTo("CANCELLED");
        assertThat(BRAND.user.post("releases", wine.all()).faults()).containsExactly("print.wasted-not-released");
        assertThat(BRAND.admin
                        .post(order + "/acceptances", Body.of("report", 1))
                        .faults())
                .containsExactly("print.report-changed");

        BRAND.admin.record(order + "/acceptances", Body.of("report", 2));
        assertThat(IntStream.range(0, 20).filter(item -> wine.state(item).equals("CANCELLED")))
                .containsExactly(2, 4, 7, 8, 11);
        assertThat(report(order, 20).faults()).containsExactly("print.no-report");
        assertThat(BRAND.user.record(order + "/releases", Body.EMPTY).getInt("items"))
                .isEqualTo(15);
        assertThat(wine.verdict(0).toString()).contains("L-7");

        JsonObject again =
                BRAND.user.post("print-orders", request()).expect(202).object();
        assertThat(BRAND.admin
                        .read("approvals/" + again.getString("approval"))
                        .getJsonObject("content")
                        .toString())
                .contains("\"count\":15", "\"repeated\":15");
    }

    @Test
    void aCodeOnTheMarketOrOnItsWayThereIsNotCancelled() {
        String order = approved(request());
        BRAND.user.record("releases", wine.items(0, 0));
        BRAND.user.post("releases", wine.items(1, 1)).expect(202);
        report(order, 17, "1-3").expect(200);
        assertThat(BRAND.admin
                        .record(order + "/acceptances", Body.of("report", 1))
                        .getInt("items"))
                .isOne();
        assertThat(BRAND.user
                        .read(order)
                        .getJsonObject("report")
                        .getJsonArray("inUse")
                        .getString(0))
                .isEqualTo(wine.ref() + "/0-1");
        assertThat(PRINTER.read(order).getJsonObject("report")).doesNotContainKey("inUse");
    }

    @Test
    void theArchiveIsGivenOnceAndOnlyToThePrinter() throws Exception {
        String order = approved(request());
        assertThat(BRAND.admin.get(order + "/archive").faults()).containsExactly("print.only-printer");
        PRINTER.send("HEAD", order + "/archive").expect(405);
        assertThat(AtOnce.each(
                        List.of(PRINTER, PRESS.supplier, PRINTER),
                        client -> client.get(order + "/archive").status()))
                .containsExactlyInAnyOrder(200, 422, 422);
        assertThat(BRAND.user.list("exports/downloads").getFirst().getString("by"))
                .isEqualTo(PRESS.organisation.name());
        PRINTER.send("POST", order + "/reopenings").expect(403);
        for (int downloads = 1; downloads < PrintOrder.DOWNLOADS_MAX; downloads++) {
            BRAND.admin.send("POST", order + "/reopenings").expect(200);
            PRINTER.get(order + "/archive").expect(200);
        }
        assertThat(BRAND.admin.send("POST", order + "/reopenings").faults()).containsExactly("print.no-reopening");
    }

    @Test
    void aHeadRequestDoesNotUseUpTheLinkOfAPlainExportEither() {
        String job = BRAND.approve(BRAND.user
                .post("batches/" + wine.ref() + "/exports", Body.of("format", "print"))
                .object()
                .getString("approval"));
        String link =
                BRAND.user.send("POST", "exports/" + job + "/links").object().getString("href");
        BRAND.user.send("HEAD", link).expect(405);
        BRAND.user.get(link).expect(200);
    }

    @Test
    void anArchiveThatIsGoneIsWrittenAgain() throws IOException {
        String order = approved(wine.all().and("format", "ZPL"));
        String job = BRAND.admin.list("jobs").stream()
                .filter(one -> one.getString("kind").equals("labels.print")
                        && one.getString("subject").equals(wine.ref()))
                .findFirst()
                .orElseThrow()
                .getString("id");
        BRAND.admin.send("POST", "exports/" + job + "/links").expect(404);
        Files.delete(BRAND.organisation
                .as(Role.BRAND_ADMIN, () -> APPLICATION.the(JobService.class).secret("labels.print", job))
                .orElseThrow()
                .file());
        assertThat(BRAND.user.get(order + "/archive").faults()).containsExactly("print.no-download");
        assertThat(BRAND.admin.send("POST", order + "/reopenings").object().getString("state"))
                .isEqualTo("WRITING");
        APPLICATION.settle();
        assertThat(firstFile(BRAND.user.get(order + "/archive"))).contains(wine.code(19));
        PRINTER.get(order).expect(404);
    }

    @Test
    void thePrintersRightBeginsWithTheApprovalAndEndsWithOrderOrPartnership() {
        JsonObject asked = BRAND.user.post("print-orders", request()).object();
        String order = "print-orders/" + asked.getString("id");
        PRINTER.get(order).expect(404);
        BRAND.approve(asked.getString("approval"));
        PRESS.revokeAll();
        PRINTER.get(order + "/archive").expect(404);
        assertThat(BRAND.user.post("print-orders", request()).faults()).containsExactly("print.printer-unknown");
        authorise();
        BRAND.user.send("POST", order + "/withdrawals").expect(200);
        assertThat(PRINTER.get(order + "/archive").faults()).containsExactly("print.no-download");
        assertThat(report(order, 20).faults()).containsExactly("print.no-report");
        BRAND.user
                .post(order + "/reports", Body.of("printed", 0).and("wasted", List.of("1-20")))
                .expect(200);
    }

    @Test
    void anOrderKeepsItsDesignAndAnotherBrandReachesNeither() throws IOException {
        String design = BRAND.user
                .post(
                        "label-designs",
                        Body.of("name", "Seal")
                                .and("parts", List.of("HIDDEN_CODE"))
                                .and("english", "Scratch me"))
                .expect(200)
                .object()
                .getString("id");
        assertThat(BRAND.user
                        .get("label-designs/" + design + "/preview?batch=" + wine.ref())
                        .text())
                .contains("Scratch me", wine.gtin())
                .doesNotContain(wine.code(0));
        JsonObject asked =
                BRAND.user.post("print-orders", request().and("design", design)).object();
        String order = "print-orders/" + asked.getString("id");
        ApiClient other = TestBrand.shared().admin;
        other.send("DELETE", "label-designs/" + design).expect(404);
        other.get("label-designs/" + design + "/preview").expect(404);
        BRAND.user.send("DELETE", "label-designs/" + design).expect(204);
        BRAND.approve(asked.getString("approval"));
        List.of("", "/archive").forEach(path -> other.get(order + path).expect(404));
        Map.of(
                        "/withdrawals",
                        Body.EMPTY,
                        "/reopenings",
                        Body.EMPTY,
                        "/releases",
                        Body.EMPTY,
                        "/acceptances",
                        Body.of("report", 1),
                        "/reports",
                        Body.of("printed", 20).and("wasted", List.of()))
                .forEach((path, body) -> other.post(order + path, body).expect(404));
        assertThat(other.post("print-orders", wine.all().and("format", "CSV")).faults())
                .containsExactly("capture.unknown-batch");
        assertThat(firstFile(PRINTER.get(order + "/archive"))).contains(",inner_code");
    }

    @Test
    void aWrongOrderSaysWhatToCorrect() {
        Map.of(
                        "capture.range",
                        request().and("last", 20),
                        "labels.lot-unknown",
                        request().and("lot", "none"),
                        "labels.design-unknown",
                        request().and("design", "无"),
                        "print.per-file-bad",
                        request().and("perFile", 0),
                        "print.note-long",
                        request().and("note", "x".repeat(501)))
                .forEach((fault, body) -> assertThat(
                                BRAND.user.post("print-orders", body).faults())
                        .containsExactly(fault));
    }

    private Body request() {
        return Body.of("batch", wine.ref()).and("format", "CSV").and("printer", PRESS.party);
    }

    /** The path of the order. */
    private static String approved(Body request) {
        JsonObject asked = BRAND.user.post("print-orders", request).expect(202).object();
        BRAND.approve(asked.getString("approval"));
        return "print-orders/" + asked.getString("id");
    }

    private static Reply report(String order, int printed, String... wasted) {
        return PRINTER.post(order + "/reports", Body.of("printed", printed).and("wasted", List.of(wasted)));
    }

    private static String firstFile(Reply archive) throws IOException {
        try (ZipInputStream zip =
                new ZipInputStream(new ByteArrayInputStream(archive.expect(200).bytes()))) {
            zip.getNextEntry();
            return new String(zip.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void wasteIsReadWithThousandsAndFromAnInspectionLog() {
        Batch many = BRAND.issued(WINE, 1_210);
        String order =
                approved(Body.of("batch", many.ref()).and("format", "CSV").and("printer", PRESS.party));
        PRINTER.get(order + "/archive").expect(200);
        Supplier<String> wasted = () -> PRINTER.read(order)
                .getJsonObject("report")
                .getJsonArray("wastedItems")
                .toString()
                .replace(many.ref() + "/", "")
                .replace("\"", "");

        report(order, 1_204, "1,200-1,205").expect(200);
        assertThat(wasted.get()).isEqualTo("[1199-1204]");
        report(order, 1_208, "1,200").expect(200);
        assertThat(wasted.get()).isEqualTo("[0,199]");

        String path = "waste-files?printed=1208&order=" + PRINTER.read(order).getString("id");
        String[] log = {"Etikett;Ergebnis", "1.200;NIO", "7;NIO", many.code(2) + ";Ausschuss", "7;i.O."};
        assertThat(TestBrand.shared().admin.csv(path, log).faults()).containsExactly("print.no-report");
        assertThat(PRINTER.csv("dry-runs/" + path, log).expect(200).rows("faults"))
                .isEmpty();
        assertThat(wasted.get()).isEqualTo("[0,199]");
        PRINTER.csv(path, log).expect(200);
        assertThat(wasted.get()).isEqualTo("[2,1199]");
    }
}
