package com.jitrace.app.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import com.jitrace.app.web.security.signin.ChosenLanguage;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A session for each request without a cookie would let one script fill the memory, so the pages without sign-in make none. */
class OpenPagesTest {
    private static final Path PAGES = Path.of("src/main/webapp");

    /** The flag stands in the page itself: Faces reads that of the template too late, after PrimeFaces has asked for the view scope. */
    @Test
    void openPagesKeepNothingInASession() throws IOException {
        for (String page : PageAccess.OPEN) {
            assertThat(Files.readString(PAGES.resolve(page.substring(1))))
                    .as(page)
                    .contains("<f:view transient=\"true\"/>")
                    .doesNotContain("viewScope", "sessionScope", "flash");
        }
    }

    @Test
    void aCookieKeepsTheChosenLanguage() {
        List<Cookie> kept = new ArrayList<>();
        ChosenLanguage.keep(FakeWeb.keeping(HttpServletResponse.class, kept), Language.CHINESE);
        assertThat(kept).hasSize(1);
        assertThat(ChosenLanguage.of(FakeWeb.keeping(HttpServletRequest.class, kept)))
                .contains(Language.CHINESE);
        kept.get(0).setValue("<script>");
        assertThat(ChosenLanguage.of(FakeWeb.keeping(HttpServletRequest.class, kept)))
                .isEmpty();
        assertThat(ChosenLanguage.of(FakeWeb.from("127.0.0.1", Map.of()))).isEmpty();
    }
}
