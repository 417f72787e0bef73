package com.jitrace.app.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeaderGuardResponseTest {
    private static final String NONCE = "abcdefghijklmnopqrstuvwx";
    private final FakeWeb.Answer sent = new FakeWeb.Answer();

    @Test
    void theHeadersAreThereFromTheStartAndAfterAReset() {
        HeaderGuardResponse answer = guarded("/console/home.xhtml");
        assertThat(sent.header("X-Frame-Options")).isEqualTo("DENY");
        answer.reset();
        assertThat(sent.header("X-Frame-Options")).isEqualTo("DENY");
        assertThat(sent.header("Content-Security-Policy")).contains("nonce-first");
    }

    @Test
    void nobodyWeakensThemOrTellsWhatTheServerIs() {
        HeaderGuardResponse answer = guarded("/");
        answer.setHeader("X-Frame-Options", "SAMEORIGIN");
        answer.addHeader("x-powered-by", "Something");
        answer.addHeader("Content-Security-Policy", "script-src 'self' 'nonce-" + NONCE + "';");
        answer.setHeader("Cache-Control", "max-age=60");
        assertThat(sent.header("X-Frame-Options")).isEqualTo("DENY");
        assertThat(sent.header("X-Powered-By")).isNull();
        assertThat(sent.header("Content-Security-Policy"))
                .contains("nonce-first")
                .doesNotContain(NONCE);
        assertThat(sent.header("Cache-Control")).isEqualTo("max-age=60");
    }

    @Test
    void theConsoleTakesTheNonceOfItsComponentsIntoItsOwnPolicyForGood() {
        HeaderGuardResponse answer = guarded("/console/home.xhtml");
        answer.addHeader("Content-Security-Policy", "script-src 'self' 'nonce-" + NONCE + "';");
        answer.reset();
        assertThat(sent.header("Content-Security-Policy"))
                .contains("frame-ancestors 'none'")
                .endsWith("'nonce-" + NONCE + "'");
    }

    private HeaderGuardResponse guarded(String path) {
        return new HeaderGuardResponse(sent.response(), path, new SecurityHeaders(false).forPath(path, "first"));
    }
}
