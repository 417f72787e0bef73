package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.app.testing.SimulatedTag;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;
import java.util.regex.Pattern;

/** A packer fills cases, and a consumer taps a tag. The first item of the batch is released, and the others wait for the line. */
record LineWalk(FreshBrand site, List<String[]> labels) {
    private static final String CASE = "395060000000000214";

    private String code(int item) {
        return labels.get(item)[2];
    }

    void aPackerScansWithoutWaitingAndALineSendsItsFile(Desk packer) {
        Page page = go(packer, "pack")
                .fill("each", "2")
                .fill("cases", "40")
                .fill("lot", "L7")
                .click("start")
                .page();
        assertThat(page.getByTestId("prompt")).hasText("Scan item 1 of 2");
        page.keyboard().type(String.join("\n", code(7), code(5), CASE, code(6), code(5), ""));
        assertThat(page.getByTestId("scan-refused")).containsText("is packed in " + CASE);
        packer.shown("line-scanning");
        page.reload();
        assertThat(page.getByTestId("prompt")).hasText("Scan item 2 of 2");
        assertThat(page.getByTestId("closed")).containsText(CASE);
        assertThat(page.waitForDownload(() -> page.getByText("Label ZPL").click())
                        .path())
                .content()
                .contains("^XA");
        assertThat(page.getByTestId("scan")).isFocused();
        assertThat(packer.click("undo").page().getByTestId("prompt")).hasText("Scan item 1 of 2");
        packer.click("finish").isTold("Packing is finished");
        go(packer, "pack");
        packer.upload("file", "line.csv", "code,case\n" + code(8) + "," + CASE)
                .click("take-file")
                .fill("cell-2-1", "395060000000000221")
                .click("mend")
                .click("import-commit");
        assertThat(page.getByTestId("import-receipt")).containsText("Items packed: 1");
    }

    void aTapOutlivesReloadPlaceAndLanguageButItsLinkWorksOnce(Desk office) {
        try (Phone phone = new Phone(site, site.browser(), "en")) {
            go(office, "tags")
                    .choose("batch", code(0).substring(0, 5))
                    .fill("last", "1")
                    .click("ask-tags")
                    .isTold("must approve");
            Makers.approveAll(site);
            String file = office.click("export-link").download("export-download");
            SimulatedTag tag = new SimulatedTag(file.lines().toList().getLast(), 1);
            String link = tag.tap();
            Page page = phone.open("/c/" + code(0)).page();
            Locator verdict = page.getByTestId("verdict");
            assertThat(verdict).containsText("should have an NFC tag");
            phone.open(link).page().reload();
            assertThat(verdict).containsText("signed this tap (no. 1)");
            phone.tap("locate").type("city", "Hamburg").tap("city-go");
            assertThat(verdict).hasAttribute("data-state", "MATCH");
            phone.tap("languages", "language-zh-CN");
            assertThat(verdict).containsText("本次感应（第 1 次）");
            phone.open(tag.tap());
            phone.open(link);
            assertThat(verdict).containsText("This tap was used before.");
            Desk.shoot(page, "line-reused");
            assertThat(phone.tap("report-now").page().locator("[name=tap]")).hasValue(Pattern.compile("^REUSED"));
            office.click("to-withdraw").click("withdraw").isTold("The tags are withdrawn");
        }
    }
}
