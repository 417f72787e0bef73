package com.jitrace.app.web.security.signin;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Optional;

/** Light or dark, as a visitor of the console chose with {@code ?theme=}. A cookie keeps it, so that no page flashes in the other colours. */
public final class ChosenTheme {
    private static final String COOKIE = "jitrace-theme";
    private static final List<String> THEMES = List.of("light", "dark");
    private static final int KEPT_SECONDS = 365 * 24 * 3_600;

    private ChosenTheme() {}

    /** "" leaves the choice to the visitor's system. */
    public static String of(HttpServletRequest request, HttpServletResponse response) {
        Optional<String> asked =
                Optional.ofNullable(request.getParameter("theme")).filter(THEMES::contains);
        asked.ifPresent(theme -> PreferenceCookies.keep(response, COOKIE, theme, KEPT_SECONDS));
        return asked.or(() -> PreferenceCookies.values(request, COOKIE)
                        .filter(THEMES::contains)
                        .findFirst())
                .orElse("");
    }
}
