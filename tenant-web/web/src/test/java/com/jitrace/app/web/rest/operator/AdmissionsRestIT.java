package com.jitrace.app.web.rest.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Brands apply and invite partners, and operators decide, through the REST interface. */
class AdmissionsRestIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final ApiClient OPERATOR =
            ApiClient.of(TestOrganisation.operator(APPLICATION).person(Role.OPERATOR));
    private static final TestBrand BRAND = TestBrand.fresh("Licensed");
    private static final String ORGANISATION =
            "organisations/" + BRAND.organisation.id().value();

    @Test
    void anApplicationIsFollowedAndDeclined() {
        Body application = Body.of("legalName", "Rest Mill Ltd")
                .and("displayName", "Rest Mill")
                .and("domain", "rest-mill.example")
                .and("prefixes", "9507123")
                .and("contact", "Anna")
                .and("login", "rest-mill")
                .and("codes", 500);
        assertThat(ApiClient.VISITOR
                        .post("applications", application.and("registrationNumber", "91350200MA2YJ1XR9H"))
                        .faults())
                .containsExactly("registration.check-bad");
        JsonObject receipt = ApiClient.VISITOR
                .post("applications", application.and("registrationNumber", "91350200ma2yj1xr9g"))
                .expect(201)
                .object();
        String own = "applications/keys/" + receipt.getString("key");
        assertThat(ApiClient.VISITOR.read(own).getString("stage")).isEqualTo("RECEIVED");

        JsonObject listed = row("applications", "reference", receipt.getString("reference"));
        assertThat(Stream.of("legalName", "registrationNumber", "displayName", "domain")
                        .map(listed::getString))
                .containsExactly("Rest Mill Ltd", "91350200MA2YJ1XR9G", "Rest Mill", "rest-mill.example");
        String path = "applications/" + listed.getString("id");
        assertThat(OPERATOR.post(path + "/proposals", licence(500).and("licenceSeen", true))
                        .problem(422))
                .isEqualTo("NOT_TAKEN");
        OPERATOR.post(path + "/declines", Body.EMPTY).expect(204);
        assertThat(ApiClient.VISITOR.read(own).getString("stage")).isEqualTo("DECLINED");
    }

    @Test
    void aLicenceIsProposedAndSent() {
        assertThat(OPERATOR.post(ORGANISATION + "/licences", licence(0)).problem(400))
                .isEqualTo("FIELD_FORM");
        String id =
                OPERATOR.record(ORGANISATION + "/licences", licence(200_000)).getString("proposal");
        assertThat(row("proposals", "proposal", id)).doesNotContainKeys("toSign", "invitation");
        assertThat(OPERATOR.read("proposals/" + id)).containsKey("toSign");
        assertThat(OPERATOR.get("proposals?limit=1").header("Link")).contains("proposals?offset=1&limit=1");
        assertThat(OPERATOR.list("proposals?offset=1"))
                .noneMatch(row -> row.getString("proposal")
                        .equals(OPERATOR.list("proposals?limit=1").getFirst().getString("proposal")));
        assertThat(OPERATOR.post(
                                "proposals/" + id + "/approvals",
                                Body.of("operator", "op1").and("signatures", JsonValue.NULL))
                        .problem(400))
                .isEqualTo("FIELD_FORM");
        assertThat(OPERATOR.post("proposals/" + id + "/declines", Body.EMPTY).problem(422))
                .isEqualTo("NOT_TAKEN");
    }

    @Test
    void aPartnerIsInvitedAndAdmitted() {
        assertThat(BRAND.admin
                        .post("partners/invitations", Body.of("name", "Rest Shop"))
                        .problem(400))
                .isEqualTo("FIELD_MISSING");
        assertThat(BRAND.admin
                        .post(
                                "partners/invitations",
                                Body.of("name", "Rest Shop").and("login", "rest-shop"))
                        .expect(201)
                        .object())
                .containsOnlyKeys("token");
        OPERATOR.record(
                ORGANISATION + "/partners",
                Body.of("partner", row("organisations", "name", "Rest Shop").getString("id")));

        JsonObject partner = BRAND.admin.list("partners").getFirst();
        assertThat(partner.getString("name")).isEqualTo("Rest Shop");
        BRAND.admin
                .post("partners/" + partner.getString("party") + "/addressees", Body.of("parties", List.of()))
                .expect(204);
    }

    private static Body licence(long codes) {
        return Body.of("codes", codes)
                .and(
                        "until",
                        APPLICATION.clock().millis() + Duration.ofDays(400).toMillis());
    }

    private static JsonObject row(String list, String field, String value) {
        return OPERATOR.list(list).stream()
                .filter(row -> row.getString(field).equals(value))
                .findFirst()
                .orElseThrow();
    }
}
