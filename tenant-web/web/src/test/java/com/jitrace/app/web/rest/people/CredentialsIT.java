package com.jitrace.app.web.rest.people;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.PasswordLinkService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestPeople;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who gets a password link, and when passwords, links and API keys stop working. */
class CredentialsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Credentials");
    private static final SignedInUser OPERATOR =
            TestOrganisation.operator(APPLICATION).person(Role.OPERATOR);
    private static final PasswordLinkService LINKS = APPLICATION.the(PasswordLinkService.class);
    private static final String ADDRESS = "198.51.100.62";
    private static final String NEW_PASSWORD = "a lamp beside seven rivers";

    private final SignedInUser colleague = BRAND.organisation.anotherPerson(Role.BRAND_USER);
    private final String login = APPLICATION.the(AccountService.class).login(colleague.accountId());

    @Test
    void aPasswordLinkIsOnlyForAColleagueOrAnOnlyAdministrator() {
        ApiClient operator = ApiClient.of(OPERATOR);
        link(BRAND.admin, OPERATOR).expect(404);
        link(operator, colleague).expect(404);
        link(BRAND.user, colleague).expect(403);
        link(ApiClient.VISITOR, colleague).expect(401);
        assertThat(link(BRAND.admin, BRAND.organisation.person(Role.BRAND_ADMIN))
                        .faults())
                .containsExactly("password.link-self");

        String withTwoAdministrators = "password-links/organisations/" + colleague.organisationId();
        BRAND.admin.send("POST", withTwoAdministrators).expect(403);
        operator.send("POST", withTwoAdministrators).expect(404);
        operator.send("POST", "password-links/organisations/" + OPERATOR.organisationId())
                .expect(404);
    }

    @Test
    void onlyTheNewestLinkReplacesThePasswordAndOnlyOnce() {
        assertThat(LINKS.choose(token(), TestPeople.PASSWORD)).isEqualTo(new PasswordLinkService.Chosen(login));
        String older = token();
        String newer = token();
        assertThat(LINKS.login(older)).isEmpty();
        assertThat(LINKS.choose(newer, "password1234")).isInstanceOf(PasswordLinkService.NotChosen.class);
        assertThat(LINKS.choose(newer, NEW_PASSWORD)).isEqualTo(new PasswordLinkService.Chosen(login));
        assertThat(LINKS.login(newer)).isEmpty();
        assertThat(signsIn(TestPeople.PASSWORD)).isFalse();
        assertThat(signsIn(NEW_PASSWORD)).isTrue();
        assertThat(loggedKinds()).contains("PASSWORD_LINK", "PASSWORD_BY_LINK");
    }

    @Test
    void aDisabledAccountHasNeitherPasswordNorLink() {
        assertThat(LINKS.choose(token(), NEW_PASSWORD)).isEqualTo(new PasswordLinkService.Chosen(login));
        String person = "people/" + colleague.accountId();
        BRAND.admin
                .post(person + "/roles", Body.of("roles", List.of("AUDITOR")))
                .expect(204);
        String token = token();
        BRAND.admin.send("POST", person + "/disablings").expect(204);
        assertThat(signsIn(NEW_PASSWORD)).isFalse();
        assertThat(LINKS.login(token)).isEmpty();
        assertThat(link(BRAND.admin, colleague).faults()).containsExactly("password.link-disabled");
        assertThat(loggedKinds()).contains("ROLES", "DISABLED", "SIGN_IN_REFUSED");
    }

    @Test
    void anApiKeyDoesOnlyWhatItIsForAndNothingOnceDeleted() {
        String secret = BRAND.admin
                .post(
                        "people/keys",
                        Body.of("label", "Reader")
                                .and("scopes", List.of("READ"))
                                .and("days", 30))
                .expect(201)
                .object()
                .getString("key");
        ApiClient reader = ApiClient.VISITOR.with("Authorization", "Bearer " + secret);
        reader.get("products").expect(200);
        assertThat(reader.post("partners/invitations", Body.EMPTY).problem(403)).isEqualTo("SCOPE");

        Reply keys = BRAND.admin.get("people/keys");
        assertThat(keys.text()).doesNotContain(secret);
        String id = keys.rows().stream()
                .filter(key -> key.getString("label").equals("Reader"))
                .findFirst()
                .orElseThrow()
                .getString("id");
        BRAND.secondAdmin.send("DELETE", "people/keys/" + id).expect(404);
        BRAND.admin.send("DELETE", "people/keys/" + id).expect(204);
        reader.get("products").expect(401);
    }

    private static Reply link(ApiClient asker, SignedInUser person) {
        return asker.send("POST", "password-links/accounts/" + person.accountId());
    }

    private String token() {
        return link(ApiClient.inNewSession(BRAND.organisation.person(Role.BRAND_ADMIN)), colleague)
                .expect(201)
                .object()
                .getString("page")
                .replaceFirst(".*#", "");
    }

    private boolean signsIn(String password) {
        return TestPeople.signInFrom(ADDRESS, login, password) instanceof AccountService.Welcome;
    }

    private static List<String> loggedKinds() {
        return BRAND.admin.list("people/security-log").stream()
                .map(event -> event.getString("kind"))
                .toList();
    }
}
