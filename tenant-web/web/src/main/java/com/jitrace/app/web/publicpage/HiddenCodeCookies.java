package com.jitrace.app.web.publicpage;

import com.jitrace.app.goods.code.HiddenCodeLink;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.web.security.WebSettings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps a scanned hidden code in the browser, so that it is in no address that could be shared, logged or sent as a referrer. */
@ApplicationScoped
class HiddenCodeCookies {

    private static final String SCANNED = "jitrace-hidden";
    private static final Duration SCANNED_KEPT = Duration.ofHours(1);

    private final boolean tls;

    @Inject
    HiddenCodeCookies(WebSettings settings) {
        this.tls = settings.tls();
    }

    void keep(HiddenCodeLink link, HttpServletResponse response) {
        set(response, SCANNED, link.code().value() + link.hiddenCode().reveal(), SCANNED_KEPT);
    }

    /** The hidden code that this browser has just scanned for this code. It may be wrong. */
    static Optional<SecretText> scanned(HttpServletRequest request, String code) {
        return value(request, SCANNED)
                .flatMap(both -> HiddenCodeLink.read(HiddenCodeLink.PATH + both))
                .filter(link -> link.code().value().equals(code))
                .map(HiddenCodeLink::hiddenCode);
    }

    private static Optional<String> value(HttpServletRequest request, String name) {
        return Stream.ofNullable(request.getCookies())
                .flatMap(Stream::of)
                .filter(cookie -> cookie.getName().equals(name))
                .map(Cookie::getValue)
                .findFirst();
    }

    private void set(HttpServletResponse response, String name, String value, Duration kept) {
        response.addHeader(
                "Set-Cookie",
                name + "=" + value + "; Path=/; Max-Age=" + kept.toSeconds() + "; HttpOnly; SameSite=Lax"
                        + (tls ? "; Secure" : ""));
    }
}
