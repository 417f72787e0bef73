package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Steps at a desk that need few page loads. */
final class DeskSteps {
    private static final int TABS_MAX = 120;
    private static final Duration SHOWN_WITHIN = Duration.ofSeconds(TestSize.isFull() ? 310 : 75);
    private static final String IS_SERVED = """
            async ([selector, words]) => {
              const served = new DOMParser().parseFromString(await (await fetch(location.href)).text(), 'text/html');
              return [...served.querySelectorAll(selector)].some(one => one.textContent.includes(words));
            }""";

    private DeskSteps() {}

    /** Opens a console page by its name and query, like "bill?product=1", without the menu. */
    static Desk go(Desk desk, String page) {
        String path = page.replaceFirst("^\\w+", "/console/$0.xhtml");
        desk.page().navigate(URI.create(desk.page().url()).resolve(path).toString());
        return desk;
    }

    /** The first row of a table that contains these words. */
    static Locator row(Desk desk, String words) {
        return desk.page()
                .locator("tr")
                .filter(new Locator.FilterOptions().setHasText(words))
                .first();
    }

    /** Waits until the server's page has an element with these words, and then loads it once. */
    static void until(Desk desk, String selector, String words) {
        boolean there = DeadlinePoller.await(
                SHOWN_WITHIN, () -> Boolean.TRUE.equals(desk.page().evaluate(IS_SERVED, List.of(selector, words))));
        desk.page().reload();
        assertThat(there)
                .as(() -> selector + " with '" + words + "' in "
                        + desk.page().locator("main").innerText())
                .isTrue();
    }

    static Keyboard tabTo(Page page, String id) {
        return tabTo(page.getByTestId(id).first());
    }

    static Keyboard tabTo(Locator element) {
        Page page = element.page();
        element.waitFor();
        PageReadiness.await(page);
        for (int tabs = 0;
                !Boolean.TRUE.equals(element.evaluateAll("all => all.includes(document.activeElement)"));
                tabs++) {
            assertThat(tabs).as("presses of Tab to " + element).isLessThan(TABS_MAX);
            page.keyboard().press("Tab");
        }
        return page.keyboard();
    }

    /** Chooses a file in the open dialog with the keyboard, which must keep its place. */
    static void uploadByKeyboard(Page page, String name, String csv) {
        Locator button = page.locator("dialog[open] .ui-fileupload-choose");
        page.waitForFileChooser(() -> tabTo(button).press("Enter"))
                .setFiles(new FilePayload(name, "text/csv", csv.getBytes(StandardCharsets.UTF_8)));
        page.locator("dialog[open] [data-upload=sent]").waitFor();
        assertThat(button).isFocused();
    }
}
