package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.rows;
import static com.jitrace.acceptance.browser.Release.text;
import static com.jitrace.acceptance.browser.Release.texts;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.acceptance.Site;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The passwords, API keys and second factors of a release. */
record ReleasedAccounts(Site site, Release release, ShiftedClock clock) {
    private static final String FOR_EACH_ROLE = "/api/v1/notices";
    private static final int REFUSED = 401;

    /** Returns a caller with the API key of each role. */
    Map<String, Caller> signInWithPasswordsAndKeys() throws IOException, GeneralSecurityException {
        Map<String, Caller> byRole = new HashMap<>();
        for (JsonObject account : rows(release.contents(), "signIns")) {
            signIn(text(account, "user"), text(account, "password"));
        }
        for (JsonObject key : rows(release.contents(), "apiKeys")) {
            Caller program = new Caller(site.url(), text(key, "key"));
            assertThat(isIn(program)).as("the API key of " + text(key, "role")).isTrue();
            byRole.put(text(key, "role"), program);
        }
        return byRole;
    }

    Caller signIn(String login, String password) throws IOException, GeneralSecurityException {
        Caller person = withPassword(login, password);
        Optional<JsonObject> app =
                withApp().filter(account -> text(account, "login").equals(login));
        if (app.isPresent()) {
            assertThat(isIn(person))
                    .as("%s is in with the password alone", login)
                    .isFalse();
            confirm(person, clock.authenticatorCode(text(app.get(), "secret")));
        }
        assertThat(isIn(person)).as("%s is signed in", login).isTrue();
        return person;
    }

    void aRecoveryCodeWorksOnce() throws IOException {
        withApp().ifPresent(account -> {
            for (boolean unused : new boolean[] {true, false}) {
                Caller person = withPassword(text(account, "login"), text(account, "password"));
                confirm(person, texts(account, "recoveryCodes").getFirst());
                assertThat(isIn(person)).as("signed in with a recovery code").isEqualTo(unused);
            }
        });
    }

    private Optional<JsonObject> withApp() throws IOException {
        return release.owners().map(owners -> owners.getAsJsonObject("totp"));
    }

    private Caller withPassword(String login, String password) {
        Caller person = new Caller(site.url());
        assertThat(person.submit("/console/signin.xhtml", Map.of("name", login, "password", password))
                        .statusCode())
                .as("the password of %s", login)
                .isEqualTo(302);
        return person;
    }

    private static void confirm(Caller person, String code) {
        person.submit("/console/confirm.xhtml", Map.of("code", code));
    }

    private static boolean isIn(Caller person) {
        int status = person.get(FOR_EACH_ROLE).statusCode();
        assertThat(status).isIn(200, REFUSED);
        return status == 200;
    }
}
