package com.jitrace.acceptance.browser;

import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType.LaunchOptions;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds a Chromium for the tests: {@code -Dchromium=/path} → the PATH → Debian's package if the user is root → the one that Playwright downloads. If
 * none is found, the test fails with one line that says what to install; it is never skipped.
 */
public final class ChromiumFinder {
    /** The headless shell first: it is the same engine without the windows around it, and takes half the time. */
    private static final List<String> NAMES =
            List.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome-stable", "google-chrome");

    private static final List<String> QUIET = List.of(
            "--disable-gpu",
            "--disable-background-networking",
            "--no-first-run",
            "--disable-dev-shm-usage",
            "--disable-site-isolation-trials");

    /** A page of a test lives for a second or two, in which V8's optimising compilers and frequent collections cost more than they save. */
    private static final String SHORT_LIVED_PAGES = "--js-flags=--no-opt --no-maglev --no-flush-bytecode"
            + " --single-threaded-gc --min-semi-space-size=32 --initial-old-space-size=256";

    /**
     * With RenderDocument, each navigation builds a new frame and compositor. This switch replaces Playwright's, so it repeats what Playwright needs.
     */
    private static final String REUSED_FRAMES = "--disable-features=RenderDocument,"
            + "AvoidUnnecessaryBeforeUnloadCheckSync,BlockOriginHeaderModificationOnRedirect,"
            + "BoundaryEventDispatchTracksNodeRemoval,DestroyProfileOnBrowserClose,DialMediaRouteProvider,"
            + "HttpsUpgrades,MediaRouter,OptimizationHints,PaintHolding,ThirdPartyStoragePartitioning,Translate";

    /** Limit for texts that appear only after an entry became final; long, because the machine may be busy. */
    private static final double SAID_MILLIS = 60_000;

    static {
        PlaywrightAssertions.setDefaultAssertionTimeout(SAID_MILLIS);
    }

    private ChromiumFinder() {}

    /**
     * Starts the browser headless; the caller closes it.
     *
     * @param more further command line switches
     */
    public static Browser launch(Playwright playwright, String... more) {
        var switches = new java.util.ArrayList<>(QUIET);
        switches.addAll(List.of(more));
        // the full size measures pages, so it has the browser that people have
        if (!TestSize.isFull()) {
            switches.addAll(List.of(SHORT_LIVED_PAGES, REUSED_FRAMES));
        }
        if (DebianPackage.root()) {
            switches.add("--no-sandbox");
        }
        LaunchOptions options = new LaunchOptions().setHeadless(true).setArgs(switches);
        found().ifPresent(options::setExecutablePath);
        try {
            return PageLoads.countedIn(playwright.chromium().launch(options));
        } catch (PlaywrightException e) {
            throw new IllegalStateException(
                    "No Chromium for the browser tests: install one (apt-get install chromium fonts-noto-cjk) or name it with"
                            + " -Dchromium=/path/to/chromium",
                    e);
        }
    }

    /** An installed browser, if necessary after installing Debian's package; empty if Playwright has to use its own. */
    static Optional<Path> found() {
        return Optional.ofNullable(System.getProperty("chromium"))
                .map(Path::of)
                .or(() -> DebianPackage.find(NAMES, List.of("chromium-headless-shell", "fonts-noto-cjk")));
    }
}
