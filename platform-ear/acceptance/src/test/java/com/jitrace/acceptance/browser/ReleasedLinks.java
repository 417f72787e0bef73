package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Objects;

/** The secret links that were open when a release stopped. */
record ReleasedLinks(Caller anybody, Map<String, Caller> byRole, JsonObject owners) {

    private static final String NEW_PASSWORD = "quiet-harbour-lantern-47";

    void theExportLinkGivesItsFile() {
        JsonObject link = owners.getAsJsonObject("exportLink");
        HttpResponse<String> file =
                Objects.requireNonNull(byRole.get(text(link, "role"))).get(text(link, "path"));
        assertThat(file.statusCode()).as(file.body()).isEqualTo(200);
        assertThat(file.body()).contains("/21/");
    }

    void theSuppliersLinkShowsItsOrder() {
        JsonObject link = owners.getAsJsonObject("supplierLink");
        assertThat(anybody.get(text(link, "path")).body()).contains(text(link, "number"));
    }

    void theDealersLinkInvitesItsDealer() {
        JsonObject link = owners.getAsJsonObject("dealerLink");
        assertThat(anybody.get(text(link, "path")).body()).contains(text(link, "name"), "data-testid=\"join\"");
    }

    void aPasswordIsChosenOnce(String member, ReleasedAccounts accounts) throws IOException, GeneralSecurityException {
        JsonObject link = owners.getAsJsonObject(member);
        String path = text(link, "path");
        new Caller(anybody.url()).submit(path, Map.of("password", NEW_PASSWORD));
        accounts.signIn(text(link, "login"), NEW_PASSWORD);
        assertThat(anybody.get(path).body()).contains("data-testid=\"gone\"");
    }
}
