package com.jitrace.acceptance;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import java.util.Map;

/** A running product, as the clients of one test class reach it. */
public interface Site {
    /** The public address, without a slash at the end. */
    String url();

    /** What each request carries besides its own headers. */
    default Map<String, String> headers() {
        return Map.of();
    }

    /** Waits until public pages have what is final for each organisation of the test; only signed-in requests wait by themselves. */
    default void awaitProjected() {}

    default BrowserContext newContext(Browser browser) {
        return newContext(browser, new Browser.NewContextOptions());
    }

    default BrowserContext newContext(Browser browser, Browser.NewContextOptions options) {
        return browser.newContext(options.setExtraHTTPHeaders(headers()));
    }
}
