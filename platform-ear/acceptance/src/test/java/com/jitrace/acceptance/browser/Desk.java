package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.BrandSite;
import com.jitrace.acceptance.Screenshots;
import com.jitrace.acceptance.SharedSite;
import com.jitrace.acceptance.Site;
import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.SelectOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** A signed-in user at the console, in a browser context of its own. It collects the errors of scripts and styles on the pages. */
final class Desk implements AutoCloseable {
    private static final double FINAL_MILLIS = 180_000;
    private static final double STEP_MILLIS_MAX = 60_000;
    /** What a person clicks next to get an element in sight, as a selector; "" when it is in sight. */
    private static final String WAY_TO = """
            ([element]) => {
              if (!element) return '';
              if (document.querySelector('dialog[open]')?.contains(element) === false) return 'dialog[open] [data-closes]';
              const dialog = element.closest('dialog:not([open])');
              if (dialog) return `[data-opens="${dialog.id}"]`;
              const folded = !element.closest('summary') && element.closest('details:not([open])');
              if (folded) return `:nth-match(summary, ${[...document.querySelectorAll('details')].indexOf(folded) + 1})`;
              const ofAct = element.closest('[data-for]');
              if (!ofAct || ofAct.checkVisibility()) return '';
              return `#${ofAct.closest('form').id} [name=act][value=${ofAct.dataset.for.split(' ')[0]}]`;
            }""";

    private static final int CLICKS_TO_SIGHT_MAX = 4;

    private final BrowserContext context;
    private final Page page;
    private final List<String> broken = new ArrayList<>();

    private Desk(Site site, Browser browser) {
        context = site.newContext(
                browser,
                new Browser.NewContextOptions()
                        .setViewportSize(1200, 900)
                        .setLocale("en")
                        .setIgnoreHTTPSErrors(site.url().startsWith("https:")) // self-signed in tests
                        .setAcceptDownloads(true));
        context.setDefaultTimeout(STEP_MILLIS_MAX);
        page = context.newPage();
        page.onPageError(broken::add);
        page.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                broken.add(message.text());
            }
        });
    }

    static Desk signIn(BrandSite site, Browser browser, String role) {
        return signIn(site, browser, site.user(role), site.password(role));
    }

    static Desk signIn(SharedSite site, String role) {
        return signIn(site, site.browser(), role);
    }

    static Desk signIn(SharedSite site, String name, String password) {
        return signIn(site, site.browser(), name, password);
    }

    static Desk stranger(SharedSite site, String path) {
        return stranger(site, site.browser(), path);
    }

    /** A visitor without an account, on a page that needs none. */
    static Desk stranger(Site site, Browser browser, String path) {
        Desk desk = new Desk(site, browser);
        desk.page.navigate(site.url() + path);
        return desk;
    }

    static Desk signIn(Site site, Browser browser, String name, String password) {
        Desk desk = new Desk(site, browser);
        desk.page.navigate(site.url() + "/console/");
        desk.page.getByTestId("name").fill(name);
        desk.page.getByTestId("password").fill(password);
        desk.click("sign-in");
        assertThat(desk.page.getByTestId("who")).isVisible();
        desk.page.waitForLoadState();
        return desk;
    }

    Page page() {
        return page;
    }

    /** The session's cookies as the value of a request header. */
    String cookies() {
        return context.cookies().stream()
                .map(cookie -> cookie.name + "=" + cookie.value)
                .collect(java.util.stream.Collectors.joining("; "));
    }

    /** Goes to a page by the menu and the links under the title. */
    Desk open(String name) {
        Locator tab = page.getByTestId("tab-" + name);
        page.waitForLoadState();
        if (tab.count() == 0) {
            Locator section = page.locator("[data-pages~=" + name + "]");
            if (section.count() == 0) {
                // a feature that the brand has not used yet; most pages for parts are not even listed before its first
                // part
                open("features");
                if (section.count() == 0) {
                    return DeskSteps.go(this, name);
                }
            }
            click(section);
            if (page.url().endsWith("/" + name + ".xhtml")) {
                return this;
            }
        }
        return click(tab);
    }

    /** The element, after opening the dialog or the fold that it is in, or choosing the act that it belongs to. */
    Locator inSight(Locator element) {
        PageReadiness.await(element);
        for (int clicks = 0; clicks < CLICKS_TO_SIGHT_MAX; clicks++) {
            String next = String.valueOf(element.evaluateAll(WAY_TO));
            if (next.isEmpty()) {
                break;
            }
            page.locator(next).click();
        }
        return element;
    }

    Desk tick(String label) {
        inSight(page.getByLabel(label, new Page.GetByLabelOptions().setExact(true)))
                .check();
        return this;
    }

    /** Opens an order from the list of codes. */
    Desk openOrder(String batch) {
        return open("codes").click(page.getByLabel("Labels and release: " + batch));
    }

    Desk fill(String id, String text) {
        Locator field = inSight(page.getByTestId(id));
        field.fill(text);
        if (id.endsWith("region")) {
            field.blur(); // or its suggestions may cover what is clicked next
        }
        return this;
    }

    /** Names goods on the goods page, which counts items from 1. */
    Desk fillGoods(String batch, int first, int last, String region) {
        return fill("goods-batch", batch)
                .fill("first", String.valueOf(first))
                .fill("last", String.valueOf(last))
                .fill("goods-region", region);
    }

    Desk choose(String id, String value) {
        Locator field = inSight(page.getByTestId(id));
        if (field.getAttribute("role") == null) {
            field.selectOption(value);
        } else if (value.isEmpty()) {
            field.clear();
        } else {
            suggestion(field, value).click();
        }
        return this;
    }

    /** Selects an option by its visible label; where the field suggests, some words of it are enough. */
    Desk chooseLabel(String id, String label) {
        Locator field = inSight(page.getByTestId(id));
        if (field.getAttribute("role") == null) {
            field.selectOption(new SelectOption().setLabel(label));
        } else {
            suggestion(field, label).click();
        }
        return this;
    }

    /** Types into a field that suggests, and returns its first suggestion. */
    Locator suggestion(Locator field, String typed) {
        assertThat(field).hasAttribute("aria-autocomplete", "list");
        field.fill(typed);
        PageReadiness.await(page);
        return page.locator(".ui-autocomplete-item:visible").first();
    }

    Desk upload(String id, String name, String csv) {
        return upload(id, new FilePayload(name, "text/csv", csv.getBytes(StandardCharsets.UTF_8)));
    }

    Desk upload(String id, FilePayload file) {
        Locator field = inSight(page.getByTestId(id));
        Locator idle = page.locator("[data-upload]:not([data-upload=sending])")
                .filter(new Locator.FilterOptions().setHas(field));
        // the widget takes the file a moment later, and its earlier state must not count as the outcome
        idle.evaluate("widget => { delete widget.dataset.upload; }");
        field.setInputFiles(file);
        idle.waitFor();
        return this;
    }

    Desk click(String id) {
        return click(page.getByTestId(id));
    }

    Desk click(Locator elements) {
        inSight(elements.first()).click();
        page.waitForLoadState();
        return this;
    }

    /** Clicks on the to-do of the home page that contains these words. */
    Desk follow(String words) {
        return open(page.getByTestId("nav-tasks").count() > 0 ? "tasks" : "home")
                .click(page.getByTestId("todo").filter(new Locator.FilterOptions().setHasText(words)));
    }

    Desk isTold(String words) {
        assertThat(page.getByTestId("notice")).containsText(words);
        page.waitForLoadState();
        return this;
    }

    Desk isRefused(String words) {
        assertThat(page.getByTestId("errors")).containsText(words);
        page.waitForLoadState();
        return this;
    }

    /** Waits, on a page that refreshes itself, until the newest submission (or batch) is final. */
    Desk untilFinal(String id) {
        page.mouse().move(0, 0); // nothing is renewed below the pointer
        assertThat(page.getByTestId(id).first())
                .hasAttribute(
                        "data-state", "final", new LocatorAssertions.HasAttributeOptions().setTimeout(FINAL_MILLIS));
        return this;
    }

    String download(String id) {
        Download download =
                page.waitForDownload(() -> inSight(page.getByTestId(id).first()).click());
        try {
            return Files.readString(download.path());
        } catch (IOException e) {
            throw new AssertionError("the download is unreadable", e);
        }
    }

    /** Checks that the page has no accessibility violation of WCAG 2.2 AA. */
    Desk shown(String name) {
        shoot(page, name);
        if (name.startsWith("week-")) {
            assertThat(page.locator("main").innerText())
                    .as("items are counted from 1 on " + name)
                    .doesNotContainPattern("\\b[0-9A-Z]{5}/[0-9]");
        }
        return this;
    }

    /**
     * Checks the page in both languages; the small size leaves Chinese to {@link EveryPageIT}. The page is loaded again, so text that was typed and not
     * sent is lost.
     */
    Desk inBoth(String name) {
        String address = page.url().replaceFirst("[?&]lang=[^&]*", "");
        String sign = address.contains("?") ? "&" : "?";
        if (TestSize.isFull()) {
            page.navigate(address + sign + "lang=zh-CN");
            assertThat(page.locator("html")).hasAttribute("lang", "zh-CN");
            shoot(page, name + "-zh");
        }
        page.navigate(address + sign + "lang=en");
        assertThat(page.locator("html")).hasAttribute("lang", "en");
        return shown(name);
    }

    /** Checks the page in both themes; in the full size or with {@code -Dpages.all=1} also in Chinese. */
    Desk inEachLook(String name) {
        boolean inChinese = TestSize.of("pages.all", 1, 0) == 1;
        for (String language : inChinese ? List.of("zh", "en") : List.of("en")) {
            if (inChinese) {
                click("language");
            }
            for (String theme : List.of("dark", "light")) {
                page.evaluate("theme => document.documentElement.dataset.theme = theme", theme);
                shown(String.join("-", name, language, theme));
            }
        }
        return this;
    }

    static void shoot(Page page, String name) {
        Screenshots.ofPage(page, name);
        assertThat(Accessibility.violations(page))
                .as("accessibility of " + name)
                .isEmpty();
    }

    @Override
    public void close() {
        context.close();
        assertThat(broken).as("script and style errors at the console").isEmpty();
    }
}
