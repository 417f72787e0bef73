package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.app.testing.ScannedForms;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The gate's camera reads one label after the other, in a browser of its own. */
record GateCameraWalk(FreshBrand site, OrganisationClient brand) {
    private static final String SSCC = "340123450000007030";

    /** The camera sees a unit's label, and an item's label in every n-th form. */
    void read(int everyNthForm, Path folder) throws IOException {
        String product = Makers.product(brand, site.gtin(3));
        List<String[]> labels = Makers.released(
                site,
                brand,
                product,
                ScannedForms.everyNth(everyNthForm, "", "0").size());
        // the bar codes of a carrier and of a lot must make no scan
        List<FakeCamera.Symbol> symbols = new ArrayList<>(List.of(
                FakeCamera.Symbol.scannedAs("]C012345678901234567890"),
                FakeCamera.Symbol.scannedAs("]C110L7"),
                FakeCamera.Symbol.gs1DataMatrix("00" + SSCC)));
        Set<String> expected = new TreeSet<>(Set.of(SSCC));
        for (int index = 0; index < labels.size(); index++) {
            String[] label = labels.get(index);
            symbols.add(FakeCamera.Symbol.scannedAs(
                    ScannedForms.everyNth(everyNthForm, label[2], label[1]).get(index)));
            expected.add(label[2].substring(0, 5) + "/" + index);
        }
        try (Browser browser = ChromiumFinder.launch(
                        site.playwright(), FakeCamera.glancingAt(folder.resolve("labels.y4m"), symbols));
                Desk clerk = Desk.signIn(site, browser, "brand-clerk")) {
            watch(clerk, Makers.gate(brand, "Camera " + everyNthForm, product), expected);
        }
    }

    private void watch(Desk clerk, String gate, Set<String> expected) {
        Page page = go(clerk, "receive?gate=" + gate).page();
        GateDesk.connected(page);
        clerk.click("camera");
        assertThat(page.locator("#view")).isVisible();
        Set<String> seen = new TreeSet<>();
        DeadlinePoller.await(Duration.ofMinutes(5), () -> {
            brand.get("/api/v1/gates/" + gate + "/scans?rows=200")
                    .getAsJsonArray()
                    .forEach(scan -> seen.add(
                            scan.toString().contains(SSCC)
                                    ? SSCC
                                    : scan.getAsJsonObject().get("item").getAsString()));
            assertThat(seen).isSubsetOf(expected);
            return seen.equals(expected);
        });
        assertThat(seen).isEqualTo(expected);
        assertThat(page.getByTestId("scans").innerText())
                .as("the list shows codes, not links")
                .isNotBlank()
                .doesNotContain("://");
        clerk.click("camera");
        assertThat(page.locator("#view")).isHidden();
    }
}
