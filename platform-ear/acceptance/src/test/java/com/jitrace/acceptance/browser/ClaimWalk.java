package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.jitrace.acceptance.browser.DeskSteps.row;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;
import java.util.regex.Pattern;

/** The end of {@link PartsWeek}: a buyer's report leads to a claim and a recall, and an auditor reads what happened. */
record ClaimWalk(FreshBrand site, OrganisationClient maker, Desk admin, String supplierName) {
    void complain(Desk supplier, String[] built) {
        maker.post(
                "/api/v1/items/" + built[1] + "/" + built[2] + "/reports",
                "{\"kind\":\"FAULTY\",\"details\":\"It leaks\"}");
        go(admin, "reports").click("report").click("report-trace").click("trace-lot");
        assertThat(admin.click("trace-notice").page().getByTestId("quality-of")).hasValue(PartsWeek.LOT);
        admin.fill("quality-words", "A brake leaks")
                .fill("quality-remedy", "Find the cause")
                .choose("quality-severity", "CRITICAL")
                .click("quality-give")
                .isTold("sent to the supplier");
        admin.follow("Open quality notices").click("quality-notice").click("quality-hold");
        supplier.follow("Answer the claim of");
        admin.page().reload();
        assertThat(admin.page().getByTestId("claim-state")).containsText("read");
        supplier.fill("claim-words", "A worn mould; it is replaced")
                .click("claim-accept")
                .isTold("Your answer is sent");
        assertThat(admin.page().getByTestId("quality-hold")).hasCount(0);
        admin.fill("quality-reason", "It can leak")
                .fill("quality-recall-remedy", "Do not ride")
                .click("quality-recall")
                .isTold("The recall is asked for in");
        assertThat(admin.page().locator("main")).containsText("accepted: A worn mould");
        Makers.approveAll(site);
        try (Desk second = Desk.signIn(site, "brand-admin-2")) {
            go(second, "aside")
                    .click(row(second, "A brake leaks").getByTestId("to-lift"))
                    .fill("why", "Recalled instead")
                    .click("lift")
                    .isTold("is lifted");
        }
        maker.settle();
        assertThat(go(admin, "quality").page().getByTestId("quality-answer")).hasText(supplierName + ": accepted");
        assertThat(admin.click("quality-notice").page().getByTestId("quality-state"))
                .hasText("recall approved");
        assertThat(admin.page().getByTestId("quality-recall")).hasCount(0);
        admin.click("quality-close").isRefused("Say in 1 to 300 characters");
        admin.fill("quality-closing", "Replaced").click("quality-close");
        supplier.page().reload();
        assertThat(supplier.page().getByTestId("claim-state")).containsText("settled");
        supplier.follow(String.format("0 held, %,d recalled", PartsWeek.SEALS));
        supplier.follow("Do not ride");
        assertThat(supplier.page().getByTestId("question")).containsText("recalls parts that you hold");
        supplier.click("answer-HELD").isTold("The brand sees your answer");
    }

    void audit(List<String> seals, String built) {
        try (Desk auditor = Desk.signIn(site, "auditor")) {
            Locator figures = row(go(auditor, "suppliers"), PartsWeek.SEAL);
            assertThat(figures.getByTestId("built-in")).hasText("2");
            assertThat(figures.getByTestId("sent-back")).hasText("2");
            assertThat(figures.getByTestId("way")).hasText(String.format("%,d", PartsWeek.SEALS - GateDay.SCANNED));
            assertThat(figures).containsText("+ " + (GateDay.SCANNED - 4) + " blocked");
            assertThat(figures).containsText("2 out of tolerance");
            assertThat(figures).containsText("+ " + (GateDay.SCANNED - 2) + " recalled later");
            assertThat(figures.getByTestId("score")).hasText("0");
            Locator refused = auditor.click(figures.getByTestId("to-refused"))
                    .shown("week-refused")
                    .page()
                    .getByTestId("refused-piece");
            assertThat(refused).hasCount(2);
            assertThat(auditor.page().locator("#refused")).containsText("its maker measured 2.61 mm");
            String code = seals.get(GateDay.TOO_THICK.getFirst());
            String shortLabel = code.substring(0, 5) + "…" + code.substring(code.length() - 4);
            auditor.click(refused.filter(new Locator.FilterOptions().setHasText(shortLabel)));
            assertThat(auditor.page().locator("main").innerText())
                    .contains("Kept at the gate when its case was opened", "out of tolerance (its case or pallet)")
                    .doesNotContain("Something was noted");
            Page trace = go(auditor, "trace")
                    .fill("trace-of", built)
                    .click("trace-back")
                    .shown("week-trace-brake")
                    .page();
            assertThat(trace.getByTestId("trace-recalled")).hasCount(2);
            assertThat(trace.getByTestId("trace-table")).containsText(PartsWeek.LOT);
            assertThat(trace.getByTestId("decisions")).containsText("Checked and released");
            auditor.fill("trace-of", seals.getFirst().substring(0, 5) + " no. " + (GateDay.MISMEASURED + 1))
                    .click("trace-back");
            assertThat(trace.getByTestId("decisions").innerText())
                    .contains("thickness 25.00 mm", "Let in by a second person", "Typing error", "Recalled instead");
            assertThat(trace.getByTestId("made-by"))
                    .hasText(Pattern.compile("Seal drawing\\s+Technical detailsSHA-256 [0-9a-f]{64}"));
        }
    }
}
