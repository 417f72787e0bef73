package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.zxing.common.BitMatrix;
import com.jitrace.acceptance.ClientAddresses;
import com.jitrace.acceptance.Screenshots;
import com.jitrace.acceptance.Site;
import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/** A person's phone with the app: a browser profile of its own, in a network of its own. Texts are named by their keys, so a walk fits both languages. */
final class Phone implements AutoCloseable {
    /** Whether screens are looked at in each language, theme and width. */
    static final boolean ALL = TestSize.of("screens.all", 1, 0) == 1;

    static final Path FILES = Path.of("target/screenshots/app");
    static final AtomicInteger VIEWS = new AtomicInteger();

    private static final Set<String> SEEN = new HashSet<>();
    private static final double STEP_MILLIS_MAX = 90_000;

    private final String origin;
    private final String language;
    private final Page page;
    private final CDPSession tools;
    private final JsonObject words;
    private final List<String> faults = new ArrayList<>();
    private boolean looking = true;

    Phone(Site site, Browser browser, String language) {
        this(site, browser, language, "");
    }

    /** @param quirks a script that runs before each page */
    Phone(Site site, Browser browser, String language, String quirks) {
        // passkeys need a name
        this.origin = site.url().replace("127.0.0.1", "localhost");
        this.language = language;
        page = browser.newContext(new Browser.NewContextOptions()
                        .setViewportSize(390, 760)
                        .setLocale(language)
                        .setExtraHTTPHeaders(ClientAddresses.header(ClientAddresses.next())))
                .newPage();
        // Chromium grants lasting storage to no test's profile
        page.addInitScript("if (navigator.storage) navigator.storage.persist = async () => true;" + quirks);
        page.setDefaultTimeout(STEP_MILLIS_MAX);
        page.onPageError(faults::add);
        page.onConsoleMessage(message -> {
            if (message.type().equals("error") && !message.text().startsWith("Failed to load resource")) {
                faults.add(message.text());
            }
        });
        tools = page.context().newCDPSession(page);
        words = json(
                page.request().get(site.url() + "/m/words?lang=" + language).text());
        tools.send("WebAuthn.enable");
        tools.send(
                "WebAuthn.addVirtualAuthenticator",
                json("{options:{protocol:ctap2,transport:internal,hasResidentKey:true,hasUserVerification:true,"
                        + "isUserVerified:true,hasPrf:true}}"));
    }

    static JsonObject json(String text) {
        return JsonParser.parseString(text).getAsJsonObject();
    }

    Page page() {
        return page;
    }

    /** For walks that are timed or repeated. */
    Phone withoutLooking() {
        looking = false;
        return this;
    }

    /** Loads an address of the site anew. */
    Phone open(String address) {
        page.navigate("about:blank");
        page.navigate(address.startsWith("/") ? origin + address : address);
        return this;
    }

    Phone tap(String... ids) {
        Stream.of(ids).forEach(id -> page.getByTestId(id).first().click());
        return this;
    }

    Phone type(String id, String text) {
        page.getByTestId(id).fill(text);
        return this;
    }

    Phone choose(String id, Path file) {
        page.getByTestId(id).setInputFiles(file);
        return this;
    }

    String read(String id) {
        return page.getByTestId(id).first().innerText();
    }

    /** Waits for a text of the app, and looks at the screen that has it. */
    Phone sees(String key) {
        for (String piece : words.get("m." + key).getAsString().split("\\{\\d}")) {
            assertThat(page.locator("main")).containsText(piece);
        }
        return look(key);
    }

    Phone look(String screen) {
        if (looking && SEEN.add(screen + language)) {
            for (ColorScheme theme : ALL ? List.of(ColorScheme.DARK, ColorScheme.LIGHT) : List.of(ColorScheme.DARK)) {
                page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(theme));
                for (int width : ALL ? List.of(1280, 320) : List.of(320)) {
                    page.setViewportSize(width, 760);
                    inspect(screen + "-" + language + "-" + theme + "-" + width);
                }
            }
        }
        return this;
    }

    private void inspect(String view) {
        Accessibility.violations(page).forEach(violation -> faults.add(view + ": " + violation));
        if (Boolean.TRUE.equals(page.evaluate("document.documentElement.scrollWidth > innerWidth"))) {
            faults.add(view + " scrolls sideways");
        }
        Screenshots.ofWindow(page, "app/" + view);
        VIEWS.incrementAndGet();
    }

    byte[] picture(String name) {
        return page.screenshot(new Page.ScreenshotOptions().setPath(FILES.resolve(name + ".png")));
    }

    /** A photo of the QR code on the screen. */
    Path photo() {
        Path file = FILES.resolve("qr.png");
        page.getByTestId("qr").screenshot(new Locator.ScreenshotOptions().setPath(file));
        return file;
    }

    /** A photo of a label with this text. */
    static Path photoOf(String text) throws IOException {
        BitMatrix dots = FakeCamera.Symbol.qr(text).dots();
        BufferedImage picture = new BufferedImage(dots.getWidth(), dots.getHeight(), BufferedImage.TYPE_INT_RGB);
        for (int y = 0; y < dots.getHeight(); y++) {
            for (int x = 0; x < dots.getWidth(); x++) {
                picture.setRGB(x, y, dots.get(x, y) ? 0 : -1);
            }
        }
        Path file = FILES.resolve("label.png");
        ImageIO.write(picture, "png", file.toFile());
        return file;
    }

    /** Waits until the app has stored the reader of codes, which it fetches in the background. */
    Phone keepsTheReader() {
        page.waitForCondition(() -> Boolean.TRUE.equals(page.evaluate(
                "Promise.all(['/m/code-reader.js', '/static/code-reader.js', '/static/zxing-reader.js', '/static/zxing-reader.wasm']"
                        + ".map(file => caches.match(file, {ignoreVary: true})))"
                        + ".then(kept => kept.every(Boolean) && !!navigator.serviceWorker.controller)")));
        return this;
    }

    Path certificate(String form) {
        Path file = FILES.resolve("certificate." + form);
        page.waitForDownload(() -> tap("certificate." + form)).saveAs(file);
        return file;
    }

    /** Registers an item that no shop sold. */
    Phone enterPurchase(String hiddenCode) {
        return sees("claim.scratch")
                .type("inner", hiddenCode.toLowerCase(Locale.ROOT))
                .tap("claim.go")
                .enterPlace();
    }

    Phone enterPlace() {
        return type("city", "Hamburg").tap("place.find").sees("claim.public").tap("next");
    }

    /** Takes the offer of a sheet or a passkey that follows a registration, or none; gives the sheet's key, or "". */
    String keepKey(String way) {
        assertThat(page.getByTestId("sheet.make")).isVisible();
        if (way.equals("passkey")) {
            tap("key.add-passkey");
            assertThat(page.getByTestId("sheet.make")).isHidden();
        }
        return way.equals("sheet") ? tap("sheet.make").putSheetAway() : "";
    }

    String putSheetAway() {
        String key = sees("sheet.warning").read("sheet").replace('\n', ' ');
        int group = Integer.parseInt(
                tap("sheet.done").sees("sheet.ask").read("asked-group").replaceAll("\\D", ""));
        type("group", key.split(" ", -1)[group - 1].toLowerCase(Locale.ROOT)).tap("sheet.check");
        return key;
    }

    /** The browser forgets everything of the site; a passkey is not the browser's. */
    Phone wipe() {
        page.navigate("about:blank");
        tools.send("Storage.clearDataForOrigin", json("{origin:'" + origin + "',storageTypes:all}"));
        return open("/m/#key").sees("key.none");
    }

    @Override
    public void close() {
        page.context().close();
        assertThat(faults).as("faults of the app").isEmpty();
    }
}
