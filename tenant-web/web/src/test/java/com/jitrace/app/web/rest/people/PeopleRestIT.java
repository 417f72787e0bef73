package com.jitrace.app.web.rest.people;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Administrators manage people and API keys through the REST interface. */
class PeopleRestIT {
    private static final TestBrand BRAND = TestBrand.fresh("Staffed");
    private static final ApiClient ADMIN = BRAND.admin;

    @Test
    void aPersonIsInvitedJoinsAndIsManaged() {
        Body invitation =
                Body.of("login", "rest-anna").and("name", "Anna").and("roles", List.of("CLERK", "BRAND_USER"));
        ApiClient repeating = ADMIN.with("Idempotency-Key", "invite-anna");
        String token = repeating
                .post("people/invitations", invitation)
                .expect(201)
                .object()
                .getString("token");
        assertThat(repeating.post("people/invitations", invitation).expect(201).text())
                .isEmpty();
        assertThat(ADMIN.get("people/access").rows("invitations").getFirst().getJsonArray("roles"))
                .hasToString("[\"BRAND_USER\",\"CLERK\"]");
        Body acceptance = Body.of("token", token).and("password", "seven quiet herons wade");
        assertThat(ApiClient.VISITOR
                        .post("invitations/acceptances", acceptance)
                        .expect(201)
                        .object()
                        .getString("login"))
                .isEqualTo("rest-anna");

        String id = row("people", "login", "rest-anna").getString("id");
        assertThat(ADMIN.post("people/" + id + "/roles", Body.of("roles", List.of("KING")))
                        .problem(400))
                .isEqualTo("ROLE");
        ADMIN.post("people/" + id + "/roles", Body.of("roles", List.of("AUDITOR")))
                .expect(204);
        ADMIN.post("people/" + id + "/disablings", Body.EMPTY).expect(204);
        assertThat(row("people", "id", id).getBoolean("disabled")).isTrue();
        ADMIN.post("people/" + id + "/enablings", Body.EMPTY).expect(204);
        assertThat(ApiClient.inNewSession(BRAND.organisation.person(Role.BRAND_ADMIN))
                        .post("password-links/accounts/" + id, Body.EMPTY)
                        .expect(201)
                        .object()
                        .getString("page"))
                .startsWith("/console/password.xhtml#");

        ADMIN.post("people/invitations", invitation.and("login", "rest-bert")).expect(201);
        ADMIN.send("DELETE", "people/invitations/rest-bert").expect(204);
        JsonObject disabled = ADMIN.list("people/security-log?kind=DISABLED").getFirst();
        assertThat(ADMIN.get("people/security-log/export").text().lines().map(JsonFactory::read))
                .contains(disabled);
    }

    @Test
    void theSecretOfAKeyIsShownOnce() {
        Body request = Body.of("label", "Till").and("scopes", List.of("READ")).and("days", 30);
        ApiClient repeating = ADMIN.with("Idempotency-Key", "key-till");
        assertThat(repeating.post("people/keys", request).expect(201).object().getString("key"))
                .startsWith("jtk_");
        assertThat(repeating.post("people/keys", request).expect(201).text()).isEmpty();
        assertThat(ADMIN.post("people/keys", request.and("days", 367)).problem(400))
                .isEqualTo("FIELD_FORM");
        assertThat(ADMIN.post("people/keys", request.and("scopes", List.of("MORE")))
                        .problem(400))
                .isEqualTo("KEY_FORM");

        String id = row("people/keys", "label", "Till").getString("id");
        assertThat(ADMIN.post("people/keys/" + id + "/rotations", Body.EMPTY)
                        .expect(201)
                        .object())
                .containsOnlyKeys("key");
        assertThat(row("people/keys", "id", id).getString("state")).isEqualTo("REPLACED");
        ADMIN.post("people/keys/" + id + "/revocations", Body.EMPTY).expect(204);
        assertThat(row("people/keys", "id", id).getBoolean("revoked")).isTrue();
        ADMIN.send("DELETE", "people/keys/" + "0".repeat(32)).expect(404);
    }

    private static JsonObject row(String list, String field, String value) {
        return ADMIN.list(list).stream()
                .filter(row -> row.getString(field).equals(value))
                .findFirst()
                .orElseThrow();
    }
}
