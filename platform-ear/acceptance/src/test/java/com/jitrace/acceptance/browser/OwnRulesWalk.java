package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.launcher.cli.FirstBrandCommand;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;

/** The first brand of an empty installation makes its own steps and rules on pages only. */
final class OwnRulesWalk implements AutoCloseable {
    private static final String ADMIN = "quality@works.example";

    private static final Duration NOTED_WITHIN = Duration.ofMinutes(2);
    private static final String FILE_LENGTH = "async link => (await (await fetch(link.href)).arrayBuffer()).byteLength";

    private final Desk desk;
    private final Page page;

    OwnRulesWalk(PublicSite site, Browser browser, String brand) throws IOException {
        List<String> said = new ArrayList<>();
        new FirstBrandCommand(brand, "7612345", ADMIN, 100_000_000, 3650).run(site.home(), said::add);
        new FirstDayWalk(site, browser).join(said.getLast(), ADMIN);
        desk = Desk.signIn(site, browser, ADMIN, FirstDayWalk.PASSWORD);
        page = desk.page();
    }

    void aPumpMakerMakesThreeRules() {
        String pump = firstItem("Process pump");
        desk.open("rules");
        field("Test pressure", "NUMBER")
                .fill("unit", "bar")
                .inEachLook("rules-field")
                .click("save-field");
        field("Casting", "YES_NO").click("save-field").isTold("The field is saved");
        desk.click("add-file")
                .fill("label", "EN 10204 certificate")
                .click("certificate")
                .click("save-file");
        desk.click("add-step")
                .fill("label", "Pressure test")
                .click("ended-by-disassemble")
                .shown("rules-step")
                .click("save-step");
        desk.click("add-value-pressure-test")
                .fill("label", "Pressure")
                .fill("unit", "bar")
                .fill("min", "Test pressure")
                .click("save-field");

        rule("No passed <b>pressure test</b>.", "STOP", "final-check", "ship", "sell");
        row("when-1", "product.test-pressure", "set");
        row("when-2", "step.back", "is").choose("when-2-value", "no");
        row("require-1", "last.pressure-test.passed", "is")
                .inEachLook("rules-rule")
                .click("save-rule");
        rule("The certificate is missing.", "STOP", "gate", "build-in");
        row("when-1", "product.casting", "is");
        row("require-1", "file.en-10204-certificate", "set").click("save-rule");
        rule("Add the US manual.", "WARN", "ship");
        row("when-1", "product.test-pressure", "set");
        row("when-2", "step.market", "is").fill("when-2-value", "Atlantis").click("save-rule");
        desk.isRefused("(condition 2): “Atlantis” is no possible value")
                .fill("when-2-value", "USA")
                .click("save-rule");
        assertThat(page.getByTestId("sentence")).hasText(new String[] {
            "Final check, Shipment, Sale: if the product’s “Test pressure” has a value and the goods are not going back, stop, unless the last “Pressure test” was passed.",
            "Receiving gate, Building this item into a larger one: if the product’s “Casting” is yes, stop, unless the file “EN 10204 certificate” is there.",
            "Shipment: if the product’s “Test pressure” has a value and the country that the goods go to is United States, warn."
        });

        desk.open("products")
                .click(page.locator("main a[href*='product.xhtml?id=']").first());
        desk.click("change-product").fill("attribute-x.test-pressure", "24").click("save-product");
        desk.open("rules").click("try");
        assertThat(page.getByTestId("rule-result").first()).containsText("would stop: 24", BrandOffice.SOON);
        desk.inEachLook("rules-tried");
        publish();

        sell(pump).isRefused("No passed <b>pressure test</b>.");
        step(pump, "pressure-test").fill("attribute-x.pressure", "23,5").click("record-step");
        assertThat(page.locator("main")).containsText("counts as not passed");
        sell(pump).isRefused("No passed <b>pressure test</b>.");
        step(pump, "pressure-test").fill("attribute-x.pressure", "24").click("record-step");
        sell(pump).isTold("1 item is recorded as sold");
    }

    void aTeaGrowerShowsALabReportAndEachTinsPicture() {
        String tin = firstItem("Rock oolong");
        desk.open("rules")
                .click("add-step")
                .fill("label", "Tasting")
                .fill("chinese-label", "审评")
                .click("save-step");
        desk.click("add-value-tasting")
                .fill("label", "Score")
                .fill("min", "85")
                .click("shown")
                .click("save-field");
        desk.click("add-value-tasting")
                .fill("label", "Lab report")
                .choose("type", "PRESENCE")
                .click("shown")
                .click("save-field");
        desk.click("add-value-tasting")
                .fill("label", "Taster")
                .choose("type", "TEXT")
                .click("save-field");
        desk.click("change-step-tasting").click("shown").click("save-step");
        desk.click("add-file")
                .fill("label", "Picture of the tin")
                .click("shown")
                .click("save-file");
        publish();

        byte[] report = Uploads.document("No residues");
        step(tin, "tasting")
                .fill("attribute-x.score", "92")
                .fill("attribute-x.taster", "Bench seven")
                .upload("attribute-x.lab-report", new FilePayload("lab.pdf", "application/pdf", report))
                .click("record-step")
                .isTold("recorded");
        DeskSteps.go(desk, "attachments?open=attach")
                .chooseLabel("attach-kind", "Picture of the tin")
                .upload("attach-file", new FilePayload("tin.jpg", "image/jpeg", Uploads.placedPhoto()))
                .fill("attach-codes", tin)
                .click("attach");

        DeadlinePoller.await(
                NOTED_WITHIN, () -> page.navigate(tin + "?lang=en").text().contains("Picture of the tin"));
        assertThat(page.getByTestId("item-facts")).containsText(Pattern.compile("Score\\s*92"));
        assertThat(page.locator("body")).not().containsText("Bench seven");
        Assertions.assertThat(page.getByTestId("fact-last.tasting.lab-report")
                        .locator("a")
                        .evaluate(FILE_LENGTH))
                .isEqualTo(report.length);
        assertThat(page.getByTestId("item-picture")).hasCount(1);
        page.getByTestId("check-open").click();
        page.locator("#check-result[data-result]").waitFor();
        Assertions.assertThat(page.locator("[data-step]:not([data-result=ok])").allInnerTexts())
                .as("steps of the proof that are not passed")
                .isEmpty();
        assertThat(page.locator("[data-step=facts], [data-step=item-files]")).hasCount(2);
        Desk.shoot(page, "rules-tin");
    }

    /** Returns its link. */
    private String firstItem(String product) {
        desk.fill("name", product)
                .fill("gtin", "7612345000008")
                .click("publish")
                .isTold("The product is saved");
        desk.click("orderCodes")
                .isTold("The codes are ordered")
                .click("makeLabels")
                .isTold("24 items");
        return page.getByTestId("label-link").getAttribute("href");
    }

    private Desk field(String label, String type) {
        return desk.click("add-field").fill("label", label).choose("type", type);
    }

    private void rule(String text, String effect, String... points) {
        desk.click("add-rule").fill("text", text).click("effect-" + effect);
        Stream.of(points).forEach(point -> desk.click("at-" + point));
    }

    private Desk row(String row, String fact, String operator) {
        return desk.choose(row + "-fact", fact).choose(row + "-operator", operator);
    }

    private void publish() {
        desk.click("publish").isTold("The draft is published");
        assertThat(page.getByTestId("rule-state"))
                .containsText(Pattern.compile("Version \\d+ applies\\."), BrandOffice.SOON);
    }

    private Desk step(String item, String step) {
        return DeskSteps.go(desk, "steps?step=x." + step).fill("codes", item);
    }

    private Desk sell(String item) {
        return DeskSteps.go(desk, "goods")
                .fill("codes", item)
                .fill("goods-region", "DE-HH")
                .click("sell");
    }

    @Override
    public void close() {
        desk.close();
    }
}
