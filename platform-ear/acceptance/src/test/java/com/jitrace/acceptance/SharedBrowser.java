package com.jitrace.acceptance;

import com.jitrace.acceptance.browser.ChromiumFinder;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Playwright;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One Chromium for the test classes of a process; the first class that needs it starts it. */
final class SharedBrowser implements AutoCloseable {
    private @Nullable Playwright playwright;
    private @Nullable Browser browser;

    static SharedBrowser of(ExtensionContext context) {
        return SharedProduct.storeOfTheProcess(context)
                .computeIfAbsent(SharedBrowser.class, type -> new SharedBrowser(), SharedBrowser.class);
    }

    Playwright playwright() {
        if (playwright == null) {
            playwright = Playwright.create();
        }
        return playwright;
    }

    Browser browser() {
        if (browser == null) {
            browser = ChromiumFinder.launch(playwright());
        }
        return browser;
    }

    /** Closes the windows that a class left open; their pages would go on asking the server. */
    void closeWindows() {
        if (browser != null) {
            List.copyOf(browser.contexts()).forEach(BrowserContext::close);
        }
    }

    @Override
    public void close() {
        if (playwright != null) {
            playwright.close();
        }
    }
}
