package com.jitrace.acceptance.browser;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two companies make their own steps and rules, each in an empty installation, without REST and without a restart. */
@Tag("deep-app")
class OwnRulesInFormsIT {
    @Test
    void aPumpMakerMakesThreeRules() throws IOException {
        walk("pumps", "Rhein Pumps", OwnRulesWalk::aPumpMakerMakesThreeRules);
    }

    @Test
    void aTeaGrowerShowsALabReportAndEachTinsPicture() throws IOException {
        walk("tins", "Wuyi Tea", OwnRulesWalk::aTeaGrowerShowsALabReportAndEachTinsPicture);
    }

    private static void walk(String home, String brand, Consumer<OwnRulesWalk> story) throws IOException {
        try (PublicSite empty = PublicSite.open(home);
                Playwright playwright = Playwright.create();
                Browser browser = empty.browser(playwright);
                OwnRulesWalk walk = new OwnRulesWalk(empty, browser, brand)) {
            story.accept(walk);
        }
    }
}
