package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Team;
import com.microsoft.playwright.Download;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipInputStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;

/** Labels go from a brand to a printer that it has just admitted, and seven of them come back as wasted. */
final class PrintingWalk {
    private final BrandOffice office;
    private final FreshBrand site;
    private final OrganisationClient program;
    private final String gtin;
    private final String printerName;
    private final String printerLogin;

    PrintingWalk(BrandOffice office) {
        this.office = office;
        site = office.site;
        program = office.program;
        gtin = site.gtin(43);
        printerName = "Harbour Press " + gtin;
        printerLogin = "press@" + gtin + ".example";
    }

    void walk() throws IOException {
        String batch = orderCodes();
        admitsThePrinter(office.brandAt("partners"));
        designs(office.brandAt("designs"));
        ordersThePrint(batch);
        List<String> codes = thePrinterDownloadsAndReports();
        Desk brand = office.brandAt("home");
        brand.click(brand.page().getByText("accept the print report"))
                .shown("print-reported")
                .click("opens-accept")
                .fill("confirmation", "7")
                .click("accept")
                .isTold("7 codes are being cancelled");
        program.settle();
        brand.page().reload();
        assertThat(brand.page().getByTestId("cancelled")).hasText("7");
        packsAndReleases(brand, batch);
        assertThat(codes.stream().filter(this::readsCancelled)).isEqualTo(codes.subList(17, 24));
        assertThat(office.check(site.url() + "/01/0" + gtin + "/10/L-7/21/" + codes.getLast() + "?17=390331"))
                .contains("data-state=\"CANCELLED\"");
    }

    private void ordersThePrint(String batch) {
        Desk brand = office.brandAt("codes");
        brand.click(brand.page().getByLabel("Labels and release: " + batch))
                .click("to-print")
                .fill("lot", "L-9")
                .chooseLabel("printer", printerName)
                .click("order-print")
                .isRefused("no lot “L-9”")
                .fill("lot", "L-7")
                .fill("note", "Matt paper, by Friday")
                .click("show")
                .click("order-print")
                .isTold("waits for approval");
        assertThat(office.brandAt("tasks").page().locator("main"))
                .containsText(printerName + " the labels of batch " + batch + " (24, PDF) with the hidden codes");
        office.approve();
    }

    private boolean readsCancelled(String code) {
        return program.get("/api/v1/items/0" + gtin + "/" + code)
                .getAsJsonObject()
                .get("state")
                .getAsString()
                .equals("CANCELLED");
    }

    private String orderCodes() {
        program.post("/api/v1/products", "{\"gtin\":\"%s\",\"name\":\"青山陈酿 Reserve\"}".formatted(gtin));
        program.settle();
        String product = office.productId(43);
        program.post("/api/v1/logo", "{\"picture\":\"%s\"}".formatted(program.picture(0xffffff)));
        program.post(
                "/api/v1/lots", "{\"product\":\"%s\",\"lot\":\"L-7\",\"expires\":\"2039-03-31\"}".formatted(product));
        return program.post("/api/v1/batches", "{\"product\":\"%s\",\"count\":24}".formatted(product))
                .get("batch")
                .getAsString();
    }

    private void admitsThePrinter(Desk brand) {
        brand.fill("name", printerName)
                .fill("login", printerLogin)
                .choose("kind", "PRINTER")
                .fill("places", "Sichuan, 重庆")
                .click("admit");
        String token =
                brand.page().getByTestId("link").innerText().replaceFirst("(?s).*/console/join.xhtml#(\\S+).*", "$1");
        new OrganisationClient(site, "")
                .post(
                        "/api/v1/invitations/acceptances",
                        "{\"token\":\"%s\",\"password\":\"%s\"}".formatted(token, Team.PASSWORD));
        program.settle();
    }

    private static void designs(Desk brand) {
        brand.fill("name", "Neck label")
                .choose("stock", "A4_65")
                .click("part-HIDDEN_CODE")
                .click("show");
        assertThat(brand.page().getByTestId("preview-caption")).containsText("does not fit");
        brand.choose("stock", "A4_21").click("save").isTold("The design is saved");
        assertThat(brand.page().getByTestId("preview")).hasJSProperty("naturalWidth", 240);
    }

    /** Returns the codes that the PDF shows. */
    private List<String> thePrinterDownloadsAndReports() throws IOException {
        try (Desk printer = Desk.signIn(site, printerLogin, Team.PASSWORD)) {
            office.go(printer, "printing").click("to-print-order");
            List<String> codes = codesIn(printer.page().waitForDownload(() -> printer.click("download")));
            assertThat(codes).hasSize(24);
            printer.fill("printed", "18")
                    .fill("wasted", "18-20\n" + String.join("\n", codes.subList(20, 24)))
                    .click("send-report")
                    .isRefused("must add up to 24")
                    .shown("print-report");
            assertThat(printer.page().getByTestId("download")).hasCount(0);
            printer.fill("printed", "17").click("send-report").isTold("The report is saved");
            return codes;
        }
    }

    private static List<String> codesIn(Download archive) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive.path()))) {
            zip.getNextEntry();
            try (PDDocument pdf = Loader.loadPDF(zip.readAllBytes())) {
                return Pattern.compile("\\(21\\)(\\w{20})")
                        .matcher(new PDFTextStripper().getText(pdf))
                        .results()
                        .map(found -> found.group(1))
                        .toList();
            }
        }
    }

    private void packsAndReleases(Desk brand, String batch) {
        brand.fill("first", "13").click("release").isTold("5 ");
        office.brandAt("units")
                .choose("cases-batch", batch)
                .fill("cases-first", "1")
                .fill("cases-last", "12")
                .fill("cases-lot", "L-7")
                .fill("cases-each", "6")
                .click("cases-go")
                .isTold("2 cases");
        program.settle();
        brand.page().reload();
        assertThat(brand.click(brand.page().locator("tr:has-text('青山陈酿')").getByTestId("unit-label"))
                        .click("to-unit-labels")
                        .download("list-CSV"))
                .hasLineCount(3)
                .contains("L-7,2039-03-31");
    }
}
