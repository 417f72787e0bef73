package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.cli.FirstBrandCommand;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.FilePayload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pump maker in an empty installation buys castings from a foundry that never signs in. Everything is done on pages. */
@Tag("deep-app")
class SilentFoundryIT {
    private static final String ADMIN = "quality@works.example";
    private static final String FOUNDRY = "Main Foundry";
    private static final String HEADER = "Pos.;Seriennummer;Schmelze;Wandstärke (mm);Zeugnis\n";
    private static final String FILE_LENGTH = "async link => (await (await fetch(link.href)).arrayBuffer()).byteLength";

    private final byte[] certificate = Uploads.document("EN 10204 3.1, heat H4711");

    @Test
    void twoClicksLeadFromASoldPumpToTheHeatItsCertificateAndTheFoundry(@TempDir Path folder) throws Exception {
        try (PublicSite empty = PublicSite.open("foundry");
                Playwright playwright = Playwright.create();
                Browser browser = empty.browser(playwright)) {
            List<String> said = new ArrayList<>();
            new FirstBrandCommand("Rhein Pumps", "7612345", ADMIN, 100_000_000, 3650).run(empty.home(), said::add);
            new FirstDayWalk(empty, browser).join(said.getLast(), ADMIN);
            try (Desk desk = Desk.signIn(empty, browser, ADMIN, FirstDayWalk.PASSWORD)) {
                String pump = setUp(desk);
                receiveBeforeTheSheet(desk);
                try (Desk foundry = Desk.stranger(
                        empty, browser, orderLink(desk).substring(empty.url().length()))) {
                    sendByLink(foundry);
                }
                buildAndSell(desk, pump);
                traceBack(desk, pump, new DossierWalk(empty::behindTheProxy, folder), folder);
                findHeldParts(desk);
            }
        }
    }

    /** Returns the link of a pump. */
    private static String setUp(Desk desk) {
        desk.fill("name", "Process pump")
                .fill("gtin", "7612345000008")
                .click("publish")
                .isTold("The product is saved");
        desk.click("orderCodes")
                .isTold("The codes are ordered")
                .click("makeLabels")
                .isTold("24 items");
        String pump = desk.page().getByTestId("label-link").getAttribute("href");
        DeskSteps.go(desk, "partners")
                .fill("name", FOUNDRY)
                .choose("kind", "SUPPLIER")
                .fill("places", "DE")
                .click("admit");
        DeskSteps.go(desk, "parts")
                .fill("part-name", "Volute casting")
                .fill("part-characteristics", "wall; 12; -1; +1; mm")
                .shown("foundry-part")
                .click("part-save");
        DeskSteps.go(desk, "gates")
                .fill("gate-name", "Ramp")
                .fill("gate-region", "DE-BW")
                .tick("Volute casting")
                .click("open-gate")
                .isTold("is open");
        assertThat(DeadlinePoller.await(
                        Duration.ofMinutes(1),
                        () -> DeskSteps.go(desk, "parts")
                                        .chooseLabel("allot-party", FOUNDRY)
                                        .chooseLabel("allot-part", "Volute casting")
                                        .click("allot-marks")
                                        .click("allot")
                                        .page()
                                        .getByTestId("allotted")
                                        .count()
                                > 0))
                .as("the grant, once the chain has the foundry's authorisation")
                .isTrue();
        return pump;
    }

    private void receiveBeforeTheSheet(Desk desk) throws IOException {
        scan(desk, "G-101", "QUARANTINE", "has not come yet");
        desk.follow("wait for their supplier’s record: 1").shown("foundry-waiting");

        DeskSteps.go(desk, "suppliers")
                .upload(
                        "file",
                        "Lieferung.csv",
                        HEADER
                                + "1;G-101;H4711;12,1;cert-H4711.pdf\n2;G-102;H4711;11,8;cert-H4711.pdf\n3;G-103;H4711;9,9;cert-H4711.pdf\n")
                .upload("archive", archive())
                .shown("foundry-upload")
                .click("sheet-check")
                .choose("column-3", "wall [mm]")
                .choose("column-4", "certificate")
                .click("mend");
        assertThat(desk.page().getByTestId("import-reading").innerText())
                .contains("made by " + FOUNDRY, "deviate from the specification: 1");
        desk.inEachLook("foundry-preview").click("import-commit");
        DeskSteps.until(DeskSteps.go(desk, "aside"), "main", "Fetch it out");
        desk.shown("foundry-judged");

        scan(desk, "G-101", "ACCEPT", "Volute casting");
        assertThat(desk.page().locator("#on-record").innerText())
                .contains(FOUNDRY, "Entered by the customer", "H4711", "Certificate");
        desk.shown("foundry-gate");
        scan(desk, "G-102", "ACCEPT", "G-102");
        scan(desk, "G-103", "QUARANTINE", "9.9 mm");
    }

    private FilePayload archive() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("cert-H4711.pdf"));
            zip.write(certificate);
        }
        return new FilePayload("certificates.zip", "application/zip", bytes.toByteArray());
    }

    private static void scan(Desk desk, String mark, String decision, String words) {
        if (!desk.page().url().contains("receive")) {
            GateDesk.connected(DeskSteps.go(desk, "receive").page());
        }
        GateDesk.wedge(desk.page(), mark);
        GateDesk.answered(desk.page(), decision, words);
    }

    private static String orderLink(Desk desk) {
        DeskSteps.go(desk, "suppliers")
                .fill("order-number", "PO-7")
                .fill("order-pieces", "5")
                .fill("order-day", LocalDate.now(ZoneOffset.UTC).plusDays(9).toString())
                .click("order");
        return desk.click("to-link")
                .click("make-link")
                .shown("foundry-link")
                .page()
                .getByTestId("order-link")
                .innerText();
    }

    /** Its columns are known from the first sheet. */
    private void sendByLink(Desk foundry) throws IOException {
        foundry.page()
                .getByTestId("sheet")
                .setInputFiles(new FilePayload(
                        "Lieferung 2.csv",
                        "text/csv",
                        (HEADER + "1;G-104;H4711;12,0;cert-H4711.pdf\n").getBytes(StandardCharsets.UTF_8)));
        foundry.page().getByTestId("archive").setInputFiles(archive());
        assertThat(foundry.click("send")
                        .shown("foundry-sent")
                        .page()
                        .locator("main")
                        .innerText())
                .contains("Rhein Pumps has your sheet. New rows: 1.");
    }

    private static void buildAndSell(Desk desk, String pump) {
        desk.open("products").click(desk.page().getByText("Process pump").first());
        desk.click(desk.page().locator("a[href*='bill.xhtml']"))
                .chooseLabel("bill-part", "Volute casting")
                .fill("bill-quantity", "1")
                .click("bill-save");
        DeskSteps.go(desk, "assemble").page().keyboard().type(pump + "\n");
        desk.fill("parts", "G-101").click("assemble").isTold("1 part");
        DeskSteps.until(DeskSteps.go(desk, "trace?of=" + pump), "[data-testid=trace-row]", "G-101");
        DeskSteps.go(desk, "goods?act=sell")
                .fill("codes", pump)
                .fill("goods-region", "DE-HH")
                .click("sell")
                .isTold("1 item is recorded as sold");
        DeskSteps.until(DeskSteps.go(desk, "trace?of=" + pump), "[data-testid=way-step]", "Sold");
    }

    private void traceBack(Desk desk, String pump, DossierWalk dossier, Path folder) throws Exception {
        Page page = desk.page();
        DeskSteps.go(desk, "trace").fill("trace-of", pump).click("trace-back").inEachLook("foundry-trace");
        assertThat(page.getByTestId("trace-row").last().innerText())
                .contains("G-101", "H4711", "Made by " + FOUNDRY, "entered by the customer");
        assertThat(dossier.walk(desk)).contains("stated, not proved: ", "G-101 · Made by " + FOUNDRY);
        try (ZipFile zip = new ZipFile(folder.resolve("item.zip").toFile())) {
            assertThat(zip.stream().map(ZipEntry::getSize)).contains((long) certificate.length);
        }

        desk.click(page.getByTestId("trace-row").last().getByText("G-101")).inEachLook("foundry-casting");
        assertThat(page.getByTestId("part-record").innerText()).contains(FOUNDRY, "H4711");
        assertThat(page.getByTestId("certificate").evaluate(FILE_LENGTH)).isEqualTo(certificate.length);
    }

    private static void findHeldParts(Desk desk) {
        DeskSteps.go(desk, "quality?open=notice&about=H4711")
                .fill("quality-words", "Pores")
                .fill("quality-remedy", "Do not build them in")
                .choose("quality-severity", "MAJOR")
                .click("quality-give");
        desk.click(desk.page().locator("a[href*='qualitynotice']"));
        assertThat(desk.page().getByTestId("quality-parts").innerText()).contains("G-101", "G-104", FOUNDRY);
        desk.shown("foundry-notice").click("quality-hold");
        DeskSteps.go(desk, "aside").inEachLook("foundry-held");
        assertThat(desk.page().getByTestId("held-label").allInnerTexts())
                .containsExactlyInAnyOrder("G-101", "G-102", "G-103", "G-104");
    }
}
