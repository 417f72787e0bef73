package com.jitrace.app.web.security.signin;

import com.jitrace.app.text.Language;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;

/** The language that a visitor of the console chose. A cookie keeps it, so that a visitor who is not signed in needs no session. */
public final class ChosenLanguage {
    private static final String COOKIE = "jitrace-language";

    private ChosenLanguage() {}

    /** Until the browser is closed. */
    public static void keep(HttpServletResponse response, Language language) {
        PreferenceCookies.keep(response, COOKIE, language.tag(), -1);
    }

    public static Optional<Language> of(HttpServletRequest request) {
        return PreferenceCookies.values(request, COOKIE)
                .flatMap(tag -> Language.named(tag).stream())
                .findFirst();
    }
}
