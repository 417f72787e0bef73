package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.BrandSite;
import com.jitrace.acceptance.Running;
import com.jitrace.acceptance.Screenshots;
import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ViewportSize;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks a page in several views: narrow and wide, light and dark, English and Chinese. The small size has two of the eight: English, light and narrow;
 * Chinese, dark and wide.
 */
final class Onlookers implements AutoCloseable {
    private static final int NARROW = 320;
    private static final int WIDE = 1280;
    private static final int PHONE_WIDTH = 390;
    private static final int PHONE_HEIGHT = 660;
    private static final int WORDS_MAX = 60;
    private static final String BELOW_FIRST_SCREEN = """
            [...document.querySelectorAll('.item img, .product, #headline, .answer > .below:last-child .button')]
              .filter(part => part.getBoundingClientRect().bottom > innerHeight).map(part => part.outerHTML)""";
    private static final String WORDS_OF_FIRST_SCREEN = """
            () => {
              const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), word = document.createRange();
              let count = 0;
              while (texts.nextNode()) {
                if (!texts.currentNode.parentElement.checkVisibility()) continue;
                for (const found of texts.currentNode.data.matchAll(/\\S*[\\p{L}\\p{N}]\\S*/gu)) {
                  word.setStart(texts.currentNode, found.index);
                  word.setEnd(texts.currentNode, found.index + found[0].length);
                  if (word.getBoundingClientRect().bottom <= innerHeight) count++;
                }
              }
              return count;
            }""";
    private static final int PAGE_BYTES_MAX = 14 * 1024;
    private static final List<String> LANGUAGES = List.of("en", "zh-CN");
    private static final Pattern NEVER = Pattern.compile(
            "genuine|100\\s*%|\\bfakes?\\b|verified by blockchain|正品|假货|假冒|百分之百|区块链验证", Pattern.CASE_INSENSITIVE);
    private static final Pattern KEY = Pattern.compile(
            "\\{[0-9]}|\\b(verdict|why|mark|place|note|compare|locate|journey|origin|answer|recall|page|proof)\\.[a-z]");
    private static final Pattern ENGLISH =
            Pattern.compile("(?i)(?<!\\p{L})(the|this|is|of|and|your|not|by|from)(?!\\p{L})");
    private static final String BRANDS_OWN_WORDS = "bdi, .said, main [lang=en], [data-state=RECALLED] .advice";
    private static final Pattern STYLESHEET = Pattern.compile("<link rel=\"stylesheet\" href=\"([^\"]+)\"");

    private final BrandSite site;
    private final Map<String, Page> eyes = new LinkedHashMap<>();
    private final List<String> translations = new ArrayList<>(List.of("ar", "de", "es", "fr", "it", "ja", "ko", "pt"));
    private int views;
    private int largest;
    private String largestPage = "";

    Onlookers(BrandSite site, Browser browser) {
        this.site = site;
        for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
            for (int width : List.of(NARROW, WIDE)) {
                if (!TestSize.isFull() && (width == WIDE) != (scheme == ColorScheme.DARK)) {
                    continue;
                }
                BrowserContext context = site.newContext(
                        browser,
                        new Browser.NewContextOptions()
                                .setViewportSize(width, 900)
                                .setColorScheme(scheme)
                                .setLocale("en"));
                eyes.put(scheme.name().toLowerCase(Locale.ROOT) + "-" + width, context.newPage());
            }
        }
    }

    /** Checks the page in this state in every view. */
    void see(String state, String address) throws IOException {
        for (String language : LANGUAGES) {
            String page = with(address, "lang=" + language);
            weigh(state + " " + language, page);
            for (var eye : eyes.entrySet()) {
                if (!TestSize.isFull() && language.equals("en") != eye.getKey().startsWith("light")) {
                    continue;
                }
                eye.getValue().navigate(page);
                assertThat(eye.getValue().getByTestId("verdict").getAttribute("data-state"))
                        .as(page)
                        .isEqualTo(state);
                judgeFirstScreen(state + "-" + language, eye.getValue());
                judge(state + "-" + language + "-" + eye.getKey(), eye.getValue());
            }
        }
    }

    /** Checks the page in this state on a narrow screen in each further language; the middle size takes two of them, by turns. */
    void seeTranslated(String state, String address) throws IOException {
        Page narrow = eyes.values().iterator().next();
        Collections.rotate(translations, 1);
        for (String language : TestSize.eachNthInTheMiddleSize(4, translations)) {
            String page = with(address, "lang=" + language);
            weigh(state + " " + language, page);
            narrow.navigate(page);
            assertThat(narrow.locator("html[lang=" + language + "] [data-state=" + state + "]")
                            .count())
                    .as(page)
                    .isEqualTo(1);
            judge(state + "-" + language + "-light-" + NARROW, narrow);
            narrow.locator(BRANDS_OWN_WORDS).evaluateAll("all => all.forEach(one => one.remove())");
            assertThat(narrow.locator("body").textContent()).as(page).doesNotContainPattern(ENGLISH);
        }
    }

    /** Checks an intermediate page in both languages on a narrow screen; the small size draws only the Chinese one. */
    void look(String name, String address) throws IOException {
        for (String language : LANGUAGES) {
            String page = with(address, "lang=" + language);
            weigh(name + " " + language, page);
            if (TestSize.isFull() || language.equals("zh-CN")) {
                Page narrow = eyes.values().iterator().next();
                narrow.navigate(page);
                judge(name + "-" + language + "-light-" + NARROW, narrow);
            }
        }
    }

    /** A phone's first screen has the product, the verdict and the main button, in few words. With {@code -Djitrace.screens=true} it is saved for the manual. */
    private static void judgeFirstScreen(String name, Page page) {
        ViewportSize own = page.viewportSize();
        page.setViewportSize(PHONE_WIDTH, PHONE_HEIGHT);
        assertThat(page.evaluate(BELOW_FIRST_SCREEN)).as(name).isEqualTo(List.of());
        if (name.endsWith("-en")) {
            assertThat(((Number) page.evaluate(WORDS_OF_FIRST_SCREEN)).intValue())
                    .as("words on the first screen of " + name)
                    .isBetween(10, WORDS_MAX);
        }
        Screenshots.ofWindow(page, "first-screen-" + name);
        if (Boolean.getBoolean("jitrace.screens") && name.endsWith("-en")) {
            String file = "docs/screens/" + name.replaceFirst("-en$", "") + ".png";
            page.screenshot(new Page.ScreenshotOptions().setPath(Running.root().resolve(file)));
        }
        page.setViewportSize(own.width, own.height);
    }

    private void judge(String name, Page page) {
        views++;
        Screenshots.ofPage(page, "reader-" + name);
        page.locator("main details:not(#check)").evaluateAll("all => all.forEach(one => one.open = true)");
        assertThat(Accessibility.violations(page))
                .as("accessibility of " + name)
                .isEmpty();
        Object over = page.evaluate("document.documentElement.scrollWidth - window.innerWidth");
        assertThat(((Number) over).intValue()).as(name + " scrolls sideways").isLessThanOrEqualTo(0);
        String text = page.locator("body").innerText();
        Matcher never = NEVER.matcher(text);
        assertThat(never.find() ? never.group() : "").as(name).isEmpty();
        assertThat(text).as(name).doesNotContainPattern(KEY);
        assertThat(page.content()).as(name).doesNotContainIgnoringCase("jsessionid");
        assertThat(page.context().cookies()).as(name).isEmpty();
    }

    /** Limits the size of HTML and stylesheets, each gzipped: a browser needs all of them before it shows anything. */
    private void weigh(String name, String address) throws IOException {
        var answer = site.send(HttpRequest.newBuilder(URI.create(address)).header("Accept", "text/html"));
        assertThat(answer.headers().allValues("Set-Cookie")).as(name).isEmpty();
        assertThat(answer.body()).as(name).doesNotContainPattern("<script(?![^>]*src=)");
        int bytes = Visitor.gzipped(answer.body());
        Matcher sheets = STYLESHEET.matcher(answer.body());
        while (sheets.find()) {
            bytes += Visitor.gzipped(site.send(HttpRequest.newBuilder(URI.create(site.url() + sheets.group(1))))
                    .body());
        }
        assertThat(bytes).as("bytes of " + name).isLessThanOrEqualTo(PAGE_BYTES_MAX);
        if (bytes > largest) {
            largest = bytes;
            largestPage = name;
        }
    }

    String summary() {
        return views
                + " views without a violation, sideways scroll, cookie or banned word; largest page with its styles "
                + largest + " bytes gzipped (" + largestPage + "), limit " + PAGE_BYTES_MAX;
    }

    private static String with(String address, String parameter) {
        return address + (address.contains("?") ? "&" : "?") + parameter;
    }

    @Override
    public void close() {
        eyes.values().forEach(page -> page.context().close());
    }
}
