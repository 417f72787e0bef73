package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.BrandSite;
import com.jitrace.acceptance.Screenshots;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;

/** A brand's administrator reads what a restore lost, and confirms what it suspended. */
public final class RestoreWalk {
    private RestoreWalk() {}

    public static void review(BrandSite site, String recalledBatch) {
        try (Playwright playwright = Playwright.create();
                Browser browser = ChromiumFinder.launch(playwright);
                Desk visitor = Desk.stranger(site, browser, "/console/signin.xhtml");
                Desk desk = Desk.signIn(site, browser, "brand-admin")) {
            assertThat(visitor.page().getByTestId("restored")).containsText("ask your administrator");
            Page page = desk.follow("missing or suspended after the restore").page();
            assertThat(page.getByTestId("restored")).containsText("may be missing");
            assertThat(page.getByTestId("restored")).containsText("no green answer");
            assertThat(page.getByTestId("suspended")).containsText("API key");
            assertThat(lostRow(page, recalledBatch)).containsText("Kept");
            assertThat(lostRow(page, "Sold")).containsText("Kept");
            assertThat(page.getByTestId("checklist")).containsText("Do not print the same codes again");
            assertThat(page.getByTestId("checklist")).containsText("Mark stolen goods again");
            Screenshots.ofPage(page, "restore");
            assertThat(Accessibility.violations(page)).isEmpty();

            desk.click("close-review").isRefused("suspended first");
            desk.click("confirm-all").isTold("Confirmed");
            desk.click("close-review").isTold("finished");
            nameTheLostLot(desk);
            assertThat(desk.open("security").page().locator("main table")).containsText("was restored from a backup");
        }
    }

    private static void nameTheLostLot(Desk desk) {
        Page page = desk.follow("Name the lots that were lost").page();
        desk.click(page.getByTestId("lost-lots").locator("tbody a"));
        assertThat(page.getByTestId("lost-items")).containsText("no. 1 to 4");
        desk.fill("lot", "L-again").click("name-lot").isRefused("enter the expiry");
        Screenshots.ofPage(page, "lost-lot");
        assertThat(Accessibility.violations(page)).isEmpty();
        String named = page.getByTestId("lost-items").innerText().replaceFirst(".*: ", "");
        desk.tick("This lot does not expire").click("name-lot").isTold("get their lot");
        assertThat(page.locator("[data-live=lost-lots]")).not().containsText(named);
        assertThat(page.getByTestId("restored")).containsText("may be missing");
        assertThat(page.getByTestId("restored")).not().containsText("no green answer");
    }

    private static Locator lostRow(Page page, String text) {
        return page.getByTestId("lost").locator("tr").filter(new Locator.FilterOptions().setHasText(text));
    }
}
