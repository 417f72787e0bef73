package com.jitrace.app.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A request line or a referrer opens nothing, and an API key gives nobody an administrator's account. */
class SecretLinksIT {
    private static final TestBrand BRAND = TestBrand.fresh("Linking");
    private static final String SECRET = "#[\\w-]{43}";

    @Test
    void theSecretOfAnApplicationFollowsTheHashSign() {
        JsonObject receipt = ApiClient.VISITOR
                .post(
                        "applications",
                        Body.of("legalName", "Fragment Ltd")
                                .and("displayName", "Fragment")
                                .and("domain", "fragment.example")
                                .and("prefixes", "69277701")
                                .and("contact", "Office")
                                .and("login", "office@fragment")
                                .and("codes", 1000))
                .expect(201)
                .object();

        assertThat(receipt.getString("page")).isEqualTo("/console/application.xhtml#" + receipt.getString("key"));
    }

    @Test
    void theSecretOfAReportFollowsTheHashSign() {
        Batch batch = BRAND.released(BRAND.product("Reported"), 1);
        JsonObject receipt = ApiClient.VISITOR
                .post(
                        "items/" + batch.gtin() + "/" + batch.code(0) + "/reports",
                        Body.of("kind", "COPIED").and("shop", "Kiosk"))
                .expect(201)
                .object();

        String report = "/report/01/" + batch.gtin() + "/21/" + batch.code(0);
        assertThat(receipt.getString("status")).matches(report + "/status" + SECRET);
        assertThat(receipt.getString("evidence")).matches(report + "/evidence.pdf" + SECRET);
    }

    @Test
    void noPageSendsItsPathAsAReferrer() {
        assertThat(ApiClient.VISITOR.get("/supplier-sheet/" + "a".repeat(75)).header("Referrer-Policy"))
                .isEqualTo("strict-origin");
    }

    @Test
    void anApiKeyMakesNoPasswordLink() {
        SignedInUser colleague = BRAND.organisation.anotherPerson(Role.BRAND_USER);

        assertThat(BRAND.admin
                        .send("POST", "password-links/accounts/" + colleague.accountId())
                        .problem(403))
                .isEqualTo("PERSON_REQUIRED");
    }

    @Test
    void anApiKeyInvitesNoAdministrator() {
        Body invitation = Body.of("login", "second@linking").and("name", "Second");

        assertThat(BRAND.admin
                        .post("people/invitations", invitation.and("roles", List.of("BRAND_ADMIN")))
                        .problem(403))
                .isEqualTo("PERSON_REQUIRED");
        assertThat(BRAND.admin.get("people/access").rows("invitations")).isEmpty();
        BRAND.admin
                .post("people/invitations", invitation.and("roles", List.of("BRAND_USER")))
                .expect(201);
    }

    @Test
    void anApiKeyPromotesNobodyToAdministrator() {
        SignedInUser colleague = BRAND.organisation.anotherPerson(Role.BRAND_USER);

        assertThat(BRAND.admin
                        .post("people/" + colleague.accountId() + "/roles", Body.of("roles", List.of("BRAND_ADMIN")))
                        .problem(403))
                .isEqualTo("PERSON_REQUIRED");
        ApiClient.of(colleague).get("people/access").expect(403);
    }
}
