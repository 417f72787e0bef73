package com.jitrace.acceptance.browser;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.options.WaitForSelectorState;

/** Waits for what a person would wait for, and Playwright does not know of. */
final class PageReadiness {
    /**
     * PrimeFaces makes its widgets in jQuery's ready handlers, which can run after the page has loaded. A field that suggests has a timeout
     * between the last key and its request.
     */
    private static final String READY = """
            async () => {
              const busy = () => document.readyState !== 'complete' || document.querySelector('[data-live][aria-busy]')
                || Object.values(window.PrimeFaces?.widgets ?? {}).some(one => one.showSuggestions && (one.timeout || one.querying));
              for (let waitedMillis = 0; busy(); waitedMillis += 20) {
                if (waitedMillis > 60000) throw new Error(`${location} is still loading`);
                await new Promise(done => setTimeout(done, 20));
              }
              if (window.jQuery) await new Promise(done => jQuery(() => done()));
            }""";

    private static final int NAVIGATIONS_MAX = 3;

    private PageReadiness() {}

    /** Until the page has loaded and made its widgets, and no suggestions or rows are on their way. It follows the browser to a next page. */
    static void await(Page page) {
        for (int navigations = 0; ; navigations++) {
            try {
                page.waitForLoadState();
                page.evaluate(READY);
                return;
            } catch (PlaywrightException e) {
                if (navigations == NAVIGATIONS_MAX
                        || !String.valueOf(e.getMessage()).contains("Execution context was destroyed")) {
                    throw e;
                }
            }
        }
    }

    /** The same for the page that has this element, which need not be the one that is open yet. */
    static void await(Locator element) {
        element.waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
        await(element.page());
    }
}
