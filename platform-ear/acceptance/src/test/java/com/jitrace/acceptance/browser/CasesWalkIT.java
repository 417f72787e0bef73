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
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A consumer's report becomes a case: the brand asks its partner, decides, and hands over evidence that the verifier accepts. */
class CasesWalkIT {
    @RegisterExtension
    static final FreshBrand site = FreshBrand.withItems();

    @Test
    void aReportedItemIsAskedAboutDecidedAndProved(@TempDir Path folder) throws IOException {
        String code = site.item("OPEN").replaceFirst(".*/", "");
        try (Desk brand = Desk.signIn(site, "brand-user");
                Desk partner = Desk.signIn(site, "distributor")) {
            Page page = brand.page();
            new OrganisationClient(site, "")
                    .post(
                            "/api/v1/items/00000000000000/" + code + "/reports",
                            "{\"kind\":\"UNAUTHORISED_SELLER\",\"shop\":\"<b>Cheap</b>\"}");
            Locator alert = page.locator("[data-testid=alert][data-kind=CONSUMER_REPORT]");
            assertThat(alert).containsText(site.partnerName());
            brand.click(alert.locator("a")).click("take").isTold("The case is yours");
            brand.fill("question", "Who got <i>this</i> bottle?").click("ask").isTold(site.partnerName());

            assertThat(partner.page().getByTestId("todo").filter(new Locator.FilterOptions().setHasText("your answer")))
                    .isVisible();
            partner.open("questions");
            assertThat(partner.page().getByTestId("brand-question")).containsText("Who got <i>this</i> bottle?");
            partner.fill("reply-words", "A web shop").click("reply").isTold("The brand sees your answer");

            page.mouse().move(0, 0);
            assertThat(page.getByTestId("timeline")).containsText("A web shop");
            brand.click("decision-CONFIRMED")
                    .fill("reason", "They admit it")
                    .click("decide")
                    .isTold("The case is decided");
            brand.shown("console-case");
            brand.click("case-tab-items")
                    .click(page.getByTestId("case-item").locator("a"))
                    .click("mark-COPIED")
                    .fill("reason", "Seen twice")
                    .click("save-mark");
            assertThat(page.getByTestId("code-mark")).hasText("Copied");

            brand.open("reports")
                    .click("choose-report")
                    .fill("common", "Thank you")
                    .click("close-many")
                    .isTold("1 report is closed");
            brand.click("report").click("report-case");
            Download evidence = page.waitForDownload(
                    () -> brand.inSight(page.getByTestId("download-evidence")).click());
            Files.write(
                    folder.resolve("jitrace-verifier.mjs"),
                    page.request().get(site.url() + "/static/verifier.js").body());
            assertProved(evidence.path(), code, folder);
        }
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
