package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.util.List;

/**
 * The receiving gate's page as a clerk uses it: scans by a scanner in keyboard mode, on a narrow screen, in Chinese, without scripts, without a
 * network. Parts 0, 2 and 4 of a batch come in; 1 and 3 are put aside.
 */
record GatePageWalk(OrganisationClient brand, Desk clerk, String gate, List<String> codes) {
    private static final String NEVER_ISSUED = "7F3KQ000000000000014";
    private static final double BACK_MILLIS = 60_000;

    void receive() {
        Page page = clerk.page();
        go(clerk, "receive?gate=" + gate);
        assertThat(page.getByTestId("scan")).isFocused();
        GateDesk.connected(page);
        GateDesk.wedge(page, codes.get(0));
        GateDesk.answered(page, "ACCEPT", "Accept");
        assertThat(page.getByTestId("scan")).isFocused();
        assertThat(page.getByTestId("scans").locator("li").first())
                .containsText("in: on record", new LocatorAssertions.ContainsTextOptions().setTimeout(BACK_MILLIS));
        GateDesk.wedge(page, codes.get(0));
        GateDesk.answered(page, "REJECT", "is already in stock");
        page.keyboard().press("Tab");
        page.keyboard().press("Tab");
        assertThat(page.getByTestId("no-code")).isFocused();
        page.keyboard().press("Enter");
        GateDesk.answered(page, "REJECT", "There is no code on the part");
        assertThat(page.getByTestId("count-REJECT")).hasText("2");
        aPartIsPutAside(page);
        narrowAndInChinese();
        withoutANetwork();
        withoutScripts();
    }

    private void aPartIsPutAside(Page page) {
        GateDesk.wedge(page, codes.get(1));
        GateDesk.answered(page, "ACCEPT", codes.get(1));
        Locator line =
                page.getByTestId("scans").locator("li").filter(new Locator.FilterOptions().setHasText(codes.get(1)));
        line.getByText("Put aside").first().click();
        page.locator("#why").fill("fell down");
        page.keyboard().press("Enter");
        GateDesk.answered(page, "QUARANTINE", "Put aside by a person");
        assertThat(page.getByTestId("scan")).isFocused();
    }

    private void narrowAndInChinese() {
        Page page = clerk.page();
        page.setViewportSize(320, 640);
        page.getByTestId("language").click();
        page.waitForLoadState();
        GateDesk.wedge(page, NEVER_ISSUED);
        GateDesk.answered(page, "REJECT", "此码从未在此发出");
        assertThat((Integer) page.evaluate("document.documentElement.scrollWidth"))
                .isLessThanOrEqualTo(320);
        clerk.shown("gate-320-zh");
        page.getByTestId("language").click();
        page.setViewportSize(1200, 900);
    }

    private void withoutANetwork() {
        Page page = clerk.page();
        // once the page is connected, it also has the snapshot for working offline
        GateDesk.connected(page);
        page.context().setOffline(true);
        GateDesk.wedge(page, codes.get(2));
        GateDesk.answered(page, "ACCEPT", "Let in for now");
        GateDesk.wedge(page, codes.get(2));
        GateDesk.answered(page, "REJECT", "is already in stock");
        GateDesk.wedge(page, codes.get(3));
        GateDesk.answered(page, "ACCEPT", "Let in for now");
        GateDesk.wedge(page, NEVER_ISSUED);
        GateDesk.answered(page, "QUARANTINE", "Not in the snapshot");
        assertThat(page.getByTestId("net")).containsText("No network");
        assertThat(page.getByTestId("net")).containsText("waiting to be sent: 4");
        clerk.shown("gate-offline");
        brand.post(
                "/api/v1/holds",
                "{\"batch\":\"" + codes.get(3).substring(0, 5) + "\",\"first\":3,\"last\":3,\"reason\":\"cracked\"}");
        page.context().setOffline(false);
        GateDesk.connected(page);
        assertThat(page.locator("#scans li.alarm").filter(new Locator.FilterOptions().setHasText(codes.get(3))))
                .containsText("Put aside");
        JsonElement scans = brand.get("/api/v1/gates/" + gate + "/scans?rows=10");
        assertThat(decision(scans, codes.get(2))).isEqualTo("REJECT");
        assertThat(decision(scans, codes.get(3))).isEqualTo("QUARANTINE");
        assertThat(scans.toString()).contains("ON_HOLD").contains("ACCEPTED_OFFLINE");
    }

    /** Without its script the page is a plain form and works too. */
    private void withoutScripts() {
        Page page = clerk.page();
        page.route("**/static/receive.js*", Route::abort);
        go(clerk, "receive?gate=" + gate);
        GateDesk.wedge(page, codes.get(4));
        GateDesk.answered(page, "ACCEPT", codes.get(4));
        page.getByTestId("no-code").click();
        GateDesk.answered(page, "REJECT", "There is no code on the part");
    }

    private static String decision(JsonElement scans, String code) {
        for (JsonElement scan : scans.getAsJsonArray()) {
            if (scan.getAsJsonObject().get("code").getAsString().equals(code)) {
                return scan.getAsJsonObject().get("decision").getAsString();
            }
        }
        throw new AssertionError("no decision about " + code + " in " + scans);
    }
}
