package com.jitrace.app.web.publicpage;

import com.jitrace.app.web.security.WebSettings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and sets the cookies of consumers' pages. No script can read them. */
@ApplicationScoped
class PageCookies {

    private final boolean tls;

    @Inject
    PageCookies(WebSettings settings) {
        this.tls = settings.tls();
    }

    /** A value that was set while this request was answered comes before the one that the browser sent. */
    static Optional<String> value(HttpServletRequest request, String name) {
        return Optional.ofNullable((String) request.getAttribute(name))
                .or(() -> Stream.ofNullable(request.getCookies())
                        .flatMap(Stream::of)
                        .filter(cookie -> cookie.getName().equals(name))
                        .map(Cookie::getValue)
                        .findFirst());
    }

    void set(HttpServletRequest request, HttpServletResponse response, String name, String value, Duration kept) {
        request.setAttribute(name, value);
        response.addHeader(
                "Set-Cookie",
                name + "=" + value + "; Path=/; Max-Age=" + kept.toSeconds() + "; HttpOnly; SameSite=Lax"
                        + (tls ? "; Secure" : ""));
    }
}
