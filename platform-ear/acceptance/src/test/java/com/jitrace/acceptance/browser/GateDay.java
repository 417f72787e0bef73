package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.util.ArrayList;
import java.util.List;

/** The clerk's part of {@link PartsWeek}, at a gate that measures one seal in ten. The first twenty seals come in two cases. */
record GateDay(Desk clerk, List<String> seals, List<String> cases) {
    /** Seals whose maker measured too much: one in the second case, and a loose one. */
    static final List<Integer> TOO_THICK = List.of(15, 20);

    static final int MISMEASURED = 21;

    /** Seals that reach the gate. */
    static final int SCANNED = 42;

    private static final int LOADS = 3;
    private static final double LISTED_MILLIS = 60_000;

    void run() {
        Page page = atRamp(clerk);
        wholeCases(page);
        scan(seals.get(20), "QUARANTINE", "its maker measured 2.61 mm");
        scan(seals.get(MISMEASURED), "MEASURE", "");
        page.keyboard().type("25,00" + seals.get(22) + "\n");
        GateDesk.answered(page, "MEASURE", "Measure first");
        assertThat(page.locator("#value-0")).hasValue("25,00");
        clerk.shown("week-measure-first");
        page.keyboard().press("Enter");
        GateDesk.answered(page, "QUARANTINE", "the gate measured 25.00 mm");
        scan(seals.get(22), "MEASURE", "");
        page.keyboard().type("2,5o\n");
        GateDesk.answered(page, "MEASURE", "“2,5o”: The unit “o” is not known");
        page.keyboard().type("２，５１\n");
        GateDesk.answered(page, "ACCEPT", seals.get(22));
        page.getByTestId("no-code").focus();
        scan(seals.get(MISMEASURED), "QUARANTINE", "the gate measured 25.00 mm");
        inARow(page);
        withoutANetwork(page);
    }

    private void wholeCases(Page page) {
        scan(cases.getFirst(), "QUARANTINE", "Parts still to measure: 1");
        assertThat(page.getByTestId("answer").locator("h2")).hasText("Measure a sample");
        assertThat(page.getByTestId("count-QUARANTINE")).hasText("0");
        assertThat(go(clerk, "aside").click("to-open").page().getByTestId("open-how"))
                .containsText("A sample was due");
        clerk.page().keyboard().press("Escape");
        atRamp(clerk);
        measured(seals.get(3), "SAMPLED");
        scan(cases.getFirst(), "ACCEPT", "Parts in this unit: 10");
        GateDesk.answered(page, "ACCEPT", "Piston seal");
        assertThat(page.getByTestId("scans").locator("li").filter(new Locator.FilterOptions().setHasText(seals.get(3))))
                .containsText("Sample is good", new LocatorAssertions.ContainsTextOptions().setTimeout(LISTED_MILLIS));
        scan(cases.getLast(), "QUARANTINE", "its maker measured 2.61 mm");
        GateDesk.answered(page, "QUARANTINE", " no. " + (TOO_THICK.getFirst() + 1) + ": ");
        measured(seals.get(11), "SAMPLED");
        scan(cases.getLast(), "QUARANTINE", "outside its tolerance");
        assertThat(page.getByTestId("errands"))
                .isHidden(new LocatorAssertions.IsHiddenOptions().setTimeout(LISTED_MILLIS));
    }

    /** From the scanner's Enter to the answer on the screen. */
    private void inARow(Page page) {
        List<Integer> millis = new ArrayList<>();
        for (String seal : seals.subList(23, 32)) {
            page.keyboard().type(seal);
            millis.add((Integer) page.evaluate("""
        () => new Promise(done => {
          const start = performance.now();
          new MutationObserver(() => done(Math.round(performance.now() - start)))
              .observe(document.getElementById('answer'), {attributes: true});
          document.getElementById('f').requestSubmit();
        })"""));
            GateDesk.answered(page, "ACCEPT", seal);
        }
        System.out.println("week: scans with " + seals.size() + " parts on the way, ms: " + millis);
    }

    private void withoutANetwork(Page page) {
        List<String> last = seals.subList(seals.size() - 10, seals.size());
        scan(last.getFirst(), "MEASURE", "");
        clerk.click("measure-later");
        atRamp(clerk).context().setOffline(true);
        scan(seals.get(MISMEASURED), "QUARANTINE", "outside its tolerance");
        scan(last.getFirst(), "QUARANTINE", "Without a network");
        last.subList(1, last.size()).forEach(seal -> scan(seal, "ACCEPT", "Let in for now"));
        page.context().setOffline(false);
        GateDesk.connected(page);
        assertThat(page.getByTestId("errands").locator("li"))
                .hasCount(2, new LocatorAssertions.HasCountOptions().setTimeout(LISTED_MILLIS));
        assertThat(page.getByTestId("errands").innerText())
                .contains("Fetch it out of the box", last.getFirst(), "Scan and measure it", last.get(1));
        clerk.shown("week-errands");
        measured(last.getFirst(), "ACCEPT");
        measured(last.get(1), "ACCEPT");
        assertThat(page.getByTestId("errands"))
                .isHidden(new LocatorAssertions.IsHiddenOptions().setTimeout(LISTED_MILLIS));
    }

    /** From the request to the checked and usable snapshot. */
    static void onASlowPhone(Desk clerk) {
        Page page = atRamp(clerk);
        SlowPhone.slowDown(page);
        for (int load = 0; load < LOADS; load++) {
            page.evaluate("performance.clearMeasures('snapshot'); dispatchEvent(new Event('online'))");
            page.waitForCondition(() -> !page.evaluate("performance.getEntriesByName('snapshot').length")
                    .equals(0));
            System.out.println(
                    "week: snapshot on a slow phone: "
                            + page.evaluate(
                                    "performance.getEntriesByName('snapshot').map(one => `${one.detail} parts, ${Math.round(one.duration)} ms`)"));
        }
    }

    private static Page atRamp(Desk clerk) {
        Page page = go(clerk, "receive").page();
        Locator ramp = page.getByTestId("gate").filter(new Locator.FilterOptions().setHasText("Ramp"));
        if (ramp.count() > 0) {
            clerk.click(ramp);
        }
        GateDesk.connected(page);
        page.waitForCondition(() -> !page.evaluate("performance.getEntriesByName('snapshot').length")
                .equals(0));
        return page;
    }

    /** Types like a scanner, wherever the cursor is. */
    private void scan(String code, String decision, String words) {
        clerk.page().keyboard().type(code + "\n");
        GateDesk.answered(clerk.page(), decision, code);
        GateDesk.answered(clerk.page(), decision, words);
    }

    private void measured(String seal, String decision) {
        scan(seal, "MEASURE", "");
        clerk.page().keyboard().type("2,51\n");
        GateDesk.answered(clerk.page(), decision, seal);
    }
}
