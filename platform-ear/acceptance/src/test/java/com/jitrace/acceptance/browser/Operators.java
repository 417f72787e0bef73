package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.regex.Pattern;

/** Two operators at their home pages, which list what waits for each of them. */
record Operators(Desk one, Desk two) {
    void findNoProof() {
        one.open("applications").click("check").isRefused("The domain is not proved");
    }

    void admit(String brand, int codes) {
        one.follow(brand + " has applied. Its domain is proved.");
        assertThat(one.page().getByTestId("codes")).hasValue(String.valueOf(codes));
        one.click("propose").isRefused("GS1 licence first");
        one.chooseLabel("chosen", brand).fill("codes", String.valueOf(codes));
        one.page().getByTestId("seen").check();
        one.shown("day-operator").click("propose").isTold("It is proposed.");
        assertThat(one.page().getByTestId("proposal-state").first()).hasText("waits for signatures");
        assertThat(one.page().getByTestId("approve")).hasCount(0);
        signAll(two);
    }

    void seeTheNetworkAndTheJars() {
        Page page = one.open("network").page();
        assertThat(page.getByTestId("promise"))
                .hasText("One validator: later edits are detected, but there is no consensus between several.");
        assertThat(page.getByTestId("validator-state")).hasText("this node");
        assertThat(page.getByTestId("network-height")).hasText(Pattern.compile("^\\s*[1-9][0-9]*\\s*$"));
        assertThat(page.getByTestId("standstill")).hasCount(0);
        assertThat(page.getByTestId("no-evidence")).not().isEmpty();
        assertThat(one.open("platform").page().getByTestId("jar"))
                .containsText(new String[] {"battery-pack.jar", "wine-pack.jar"});
    }

    /** Signs everything that waits for this operator, in the order of the home page. */
    private static void signAll(Desk operator) {
        Locator waiting =
                operator.open("home").page().getByTestId("todo").filter(new Locator.FilterOptions().setHasText("Sign"));
        assertThat(waiting.first()).isVisible();
        for (int left = waiting.count(); left > 0; left--) {
            Locator open = operator.follow("Sign").page().getByTestId("approve");
            int before = open.count();
            open.first().click();
            assertThat(open).hasCount(before - 1);
        }
        operator.open("home");
        assertThat(waiting).hasCount(0);
    }
}
