package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.ClientAddresses;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Screenshots;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One browser tab in which a consumer opens "check the proof yourself" for many items, because a new tab costs more than a check. */
final class ProofTab implements AutoCloseable {
    private static final double SHOWN_WITHIN_MILLIS = 60_000;
    /** The page asks again after a pause when a proof does not fit; an altered answer does not get better by waiting. */
    /** Skips the pause before the second try, and keeps the deadline. */
    private static final String NO_PAUSE =
            "const later = setTimeout; window.setTimeout = (work, millis) => later(work, millis < 5000 ? 0 : millis);";

    private final Page page;
    private final List<String> blocked = new ArrayList<>();

    /** The result of the panel, in total and for each step. */
    record Said(String all, Map<String, String> steps, String words) {}

    ProofTab(FreshBrand site) {
        page = site.newContext(site.browser(), new Browser.NewContextOptions().setViewportSize(320, 640))
                .newPage();
        page.context().setExtraHTTPHeaders(ClientAddresses.header(ClientAddresses.next()));
        page.setDefaultTimeout(SHOWN_WITHIN_MILLIS);
        page.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                blocked.add(message.text());
            }
        });
    }

    /** @param script changes the browser before the verifier is loaded; may be empty */
    Said check(String address, String script) {
        page.navigate(address);
        page.evaluate("() => {" + script + "}");
        page.getByTestId("check-open").click();
        String all = page.locator("#check-result[data-result]").getAttribute("data-result");
        Map<String, String> steps = new TreeMap<>();
        ((Map<?, ?>) page.locator("#check-steps li")
                        .evaluateAll("all => Object.fromEntries(all.map(li => [li.dataset.step, li.dataset.result]))"))
                .forEach((step, result) -> steps.put(String.valueOf(step), String.valueOf(result)));
        assertThat(blocked).as("the page keeps its own policy").isEmpty();
        assertThat(page.context().cookies()).isEmpty();
        Screenshots.ofPage(page, "proof-" + all);
        return new Said(all, steps, page.getByTestId("check").innerText());
    }

    /** @param routes alter what the server answers, for this check */
    Said check(String address, Consumer<Page> routes, String script) {
        routes.accept(page);
        try {
            return check(address, NO_PAUSE + script);
        } finally {
            page.unrouteAll();
        }
    }

    /** Closes and opens the panel after a failed check, and returns the new result. */
    String openAgain() {
        page.getByTestId("check-open").click();
        page.getByTestId("check-open").click();
        return page.locator("#check-result[data-result]:not([data-result=failed])")
                .getAttribute("data-result");
    }

    /** The addresses that the last check has loaded. */
    List<String> loaded() {
        return ((List<?>) page.evaluate("performance.getEntriesByType('resource').map(entry => entry.name)"))
                .stream().map(String::valueOf).toList();
    }

    @Override
    public void close() {
        page.context().close();
    }
}
