package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;

/** Alerts reach the brand's open overview. A consumer's report becomes a case, whose evidence the verifier accepts. */
final class CasesWalk {
    private static final int DIVERTED = 10;
    private static final int COPIES = 9;

    private final BrandOffice office;
    private final FreshBrand site;

    CasesWalk(BrandOffice office) {
        this.office = office;
        site = office.site;
    }

    void findDiversion() {
        BrandOffice.Goods goods = office.heldBy(site.partner(), DIVERTED + 1);
        IntStream.range(0, COPIES).forEach(buyer -> office.check(goods.link(DIVERTED)));
        Desk brand = office.brandAt("home");
        Page page = brand.page();
        IntStream.range(0, DIVERTED).forEach(index -> office.check(goods.link(index) + "?region=IT-25"));
        assertThat(page.locator("[data-testid=alert][data-kind=DIVERSION]"))
                .containsText("10 items of " + site.partnerName() + " were checked in Lombard", BrandOffice.SOON);
        assertThat(page.getByTestId("figure-diverted"))
                .containsText(Pattern.compile("Items outside their territory: 1\\d"), BrandOffice.SOON);
        assertThat(page.getByTestId("worst-dealer").first()).hasText(site.partnerName());
        brand.click("all-alerts");
        assertThat(page.locator("main"))
                .containsText("One unsold item with " + site.partnerName() + " was checked 9 times");
        brand.click("to-thresholds").fill("amberPoints", "50").click("dry-run").shown("troubles-thresholds");
        assertThat(page.getByTestId("would-alerts")).hasText("1");
        assertThat(page.getByTestId("would-lots")).hasText("1");

        office.brandAt("flows");
        assertThat(page.getByTestId("rank").first()).containsText(site.partnerName());
        assertThat(page.getByTestId("flow").filter(new Locator.FilterOptions().setHasText("Lombardy")))
                .containsText("Items: 10");
        assertThat(brand.click("by-flows").download("sums.csv"))
                .contains("\"Hamburg, Germany\",\"Lombardy, Italy\",10,0");
        office.brandAt("numbers").click("often-checked");
        assertThat(page.getByTestId("item-checks")).containsText("12 times, from 3 regions");
    }

    void decideReport(Path folder) throws IOException {
        String code = site.item("MATCH").replaceAll(".*/|\\?.*", "");
        office.check(site.item("MATCH"));
        office.report(code, "{\"kind\":\"UNAUTHORISED_SELLER\",\"shop\":\"<b>Cheap</b>\"}");
        Desk brand = office.brandAt("home");
        Page page = brand.page();
        Locator alert = page.locator("[data-testid=alert][data-kind=CONSUMER_REPORT]");
        assertThat(alert).containsText(new String[] {"an item that the record has with a partner"}, BrandOffice.SOON);
        office.brandAt("reports?q=cheap")
                .click("report")
                .click("report-case")
                .click("take")
                .isTold("The case is yours");
        String address = page.url();
        askThePartner(brand);
        brand.click("decision-CONFIRMED")
                .fill("reason", "They admit it")
                .click("decide")
                .isTold("The case is decided")
                .shown("console-case");
        assertThat(page.getByTestId("to-end")).hasAttribute("href", Pattern.compile("open=end&partner=\\w{32}$"));
        brand.click("case-tab-items")
                .click(page.getByTestId("case-item").locator("a"))
                .click("mark-COPIED")
                .fill("reason", "Seen twice")
                .click("save-mark");
        assertThat(page.getByTestId("code-mark")).hasText("Copied");
        assertThat(page.getByTestId("item-public")).hasAttribute("href", "/verify?code=" + code);
        office.brandAt("reports?q=cheap")
                .click("choose-report")
                .fill("common", "Thank you")
                .click("close-many")
                .isTold("1 report is closed");

        page.navigate(address);
        Download evidence = page.waitForDownload(
                () -> brand.inSight(page.getByTestId("download-evidence")).click());
        Files.write(
                folder.resolve("jitrace-verifier.mjs"),
                page.request().get(site.url() + "/static/verifier.js").body());
        assertProved(evidence.path(), code, folder);
    }

    private void askThePartner(Desk brand) {
        brand.fill("question", "Who got <i>this</i> bottle?").click("ask").isTold(site.partnerName());
        brand.page().mouse().move(0, 0);
        Desk partner = office.partnerAt("home");
        partner.click(partner.page().getByTestId("todo").filter(new Locator.FilterOptions().setHasText("your answer")));
        assertThat(partner.page().getByTestId("brand-question")).containsText("Who got <i>this</i> bottle?");
        partner.fill("reply-words", "A web shop").click("reply").isTold("The brand sees your answer");
        assertThat(brand.page().getByTestId("timeline")).containsText("A web shop", BrandOffice.SOON);
    }

    private static void assertProved(Path evidence, String code, Path folder) throws IOException {
        try (PDDocument pdf = Loader.loadPDF(evidence.toFile())) {
            String text = new PDFTextStripper().getText(pdf).replaceAll("\\s+", " ");
            assertThat(text).contains("<b>Cheap</b>", "A web shop", "They admit it", code + " REPEATED");
            String[] arguments =
                    text.replaceFirst(".*node jitrace-verifier.mjs ", "").split(" ");
            var attached =
                    pdf.getDocumentCatalog().getNames().getEmbeddedFiles().getNames();
            Files.write(
                    folder.resolve(arguments[0]),
                    Objects.requireNonNull(attached.get(arguments[0]))
                            .getEmbeddedFile()
                            .toByteArray());

            OfflineVerifier.Checked checked = new OfflineVerifier(folder).verify(arguments[0], arguments[1]);

            assertThat(checked.exit()).as(checked.said()).isZero();
            assertThat(checked.said()).contains("ok   signed", "ok   journey", code + " REPEATED");
        }
    }
}
