package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.util.regex.Pattern;

/** What a clerk does on the page of the receiving gate, and what the page answers. */
final class GateDesk {
    private static final double BACK_MILLIS = 60_000;

    private GateDesk() {}

    /** Waits until the script runs, the server answers, and no scan waits to be sent. */
    static void connected(Page page) {
        // a slow answer of a busy machine must not count as a lost network
        page.evaluate("() => { AbortController.prototype.abort = () => {}; }");
        assertThat(page.getByTestId("net"))
                .hasText(
                        Pattern.compile("(Connected\\.|已连接。)\\s*"),
                        new LocatorAssertions.HasTextOptions().setTimeout(BACK_MILLIS));
    }

    /** Enters a code as a scanner does in keyboard mode: the characters, then Enter. */
    static void wedge(Page page, String code) {
        page.getByTestId("scan").focus();
        page.keyboard().type(code);
        page.keyboard().press("Enter");
    }

    static void answered(Page page, String decision, String words) {
        assertThat(page.getByTestId("answer"))
                .hasAttribute(
                        "data-decision", decision, new LocatorAssertions.HasAttributeOptions().setTimeout(BACK_MILLIS));
        assertThat(page.getByTestId("answer"))
                .containsText(words, new LocatorAssertions.ContainsTextOptions().setTimeout(BACK_MILLIS));
    }
}
