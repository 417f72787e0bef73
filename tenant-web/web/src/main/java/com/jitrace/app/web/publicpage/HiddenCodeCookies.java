package com.jitrace.app.web.publicpage;

import com.jitrace.app.goods.code.HiddenCodeUrl;
import com.jitrace.app.organisation.credential.SecretText;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Keeps a scanned hidden code in the browser, so that it is in no address that could be shared, logged or sent as a referrer; and marks the browser that opens an item. */
@ApplicationScoped
class HiddenCodeCookies {

    private static final String SCANNED = "jitrace-hidden";
    private static final Duration SCANNED_KEPT = Duration.ofHours(1);

    private static final String BROWSER = "jitrace-opener";
    private static final Duration BROWSER_KEPT = Duration.ofDays(400);
    private static final int SECRET_BYTES = 16;

    private final PageCookies cookies;
    private final RandomGenerator random;

    @Inject
    HiddenCodeCookies(PageCookies cookies, RandomGenerator random) {
        this.random = random;
        this.cookies = cookies;
    }

    void keep(HiddenCodeUrl link, HttpServletRequest request, HttpServletResponse response) {
        cookies.set(
                request,
                response,
                SCANNED,
                link.code().value() + link.hiddenCode().reveal(),
                SCANNED_KEPT);
    }

    /** The hidden code that this browser has just scanned or typed for this code. It may be wrong. */
    static Optional<SecretText> scanned(HttpServletRequest request, String code) {
        return PageCookies.value(request, SCANNED)
                .flatMap(both -> HiddenCodeUrl.read(HiddenCodeUrl.PATH + both))
                .filter(link -> link.code().value().equals(code))
                .map(HiddenCodeUrl::hiddenCode);
    }

    /** What tells the browser in which an item was opened from others, or "". */
    static String browserSecret(HttpServletRequest request) {
        return PageCookies.value(request, BROWSER)
                .filter(secret -> secret.matches("[0-9a-f]{32}"))
                .orElse("");
    }

    /** The browser gets its secret before the button, so that it is still the first one after a double tap or a lost answer. */
    void prepareBrowser(HttpServletRequest request, HttpServletResponse response) {
        if (browserSecret(request).isEmpty()) {
            cookies.set(request, response, BROWSER, newSecret(), SCANNED_KEPT);
        }
    }

    /** Returns its secret, which it keeps from now on. */
    String rememberBrowser(HttpServletRequest request, HttpServletResponse response) {
        String secret = browserSecret(request).isEmpty() ? newSecret() : browserSecret(request);
        cookies.set(request, response, BROWSER, secret, BROWSER_KEPT);
        return secret;
    }

    private String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }
}
