package com.jitrace.acceptance.browser;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.util.function.UnaryOperator;

/** A reader who opens "check the proof yourself" on a chain whose validators have changed. */
public final class ProofPanel {
    private static final double SHOWN_WITHIN_MILLIS = 60_000;

    private ProofPanel() {}

    /** The result (ok, no or none) and the sentence about the signatures, when the succession reaches the browser like this. */
    public static String check(Browser browser, String item, UnaryOperator<String> onTheWay) {
        try (BrowserContext context = browser.newContext(new Browser.NewContextOptions().setLocale("en"))) {
            Page page = context.newPage();
            page.route(
                    "**/chain/succession",
                    route -> route.fulfill(new Route.FulfillOptions()
                            .setContentType("application/json")
                            .setBody(onTheWay.apply(route.fetch().text()))));
            page.navigate(item);
            page.getByTestId("check-open").click();
            String all = page.waitForSelector(
                            "#check-result[data-result]",
                            new Page.WaitForSelectorOptions().setTimeout(SHOWN_WITHIN_MILLIS))
                    .getAttribute("data-result");
            return all + ": " + page.locator("[data-step=signed]").allInnerTexts();
        }
    }
}
