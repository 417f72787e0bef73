package com.jitrace.app.web.rest.people;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.Invitee;
import com.jitrace.app.organisation.account.PasswordLinkService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestPeople;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A partner's administrators, and the operators' help for an only one. */
class AdministratorsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private final TestOrganisation partner = TestOrganisation.partner(APPLICATION, "Led");
    private final SignedInUser founder = partner.person(Role.DISTRIBUTOR);
    private final SignedInUser clerk = partner.person(Role.CLERK);

    @Test
    void anOperatorsLinkNeedsASecondOperatorIfThereIsOneAndIsToldToAll() {
        // operators in an organisation of their own, because other tests add to the usual one
        TestOrganisation operators = TestOrganisation.partner(APPLICATION, "Operating");
        SignedInUser first = operators.anotherPerson(Role.OPERATOR);
        ApiClient asker = ApiClient.inNewSession(first);
        String path = "password-links/organisations/" + partner.id();
        assertThat(opens(asker.send("POST", path))).as("the only operator").isTrue();
        assertThat(TestPeople.news(clerk)).singleElement().asString().startsWith("security.operator-link");

        SignedInUser second = operators.anotherPerson(Role.OPERATOR);
        asker.send("POST", "people/" + second.accountId() + "/disablings").expect(204);
        Reply link = asker.send("POST", path);
        assertThat(link.object().getBoolean("pending")).isTrue();
        SignedInUser invited = TestPeople.join(APPLICATION
                .the(InvitationService.class)
                .invite(
                        operators.id(),
                        new Invitee("invited@operating", "Invited", Set.of(Role.OPERATOR), false),
                        first.accountId()));
        for (ApiClient same : List.of(asker, ApiClient.inNewSession(invited))) {
            assertThat(same.send("POST", path + "/confirmations").faults()).containsExactly("password.link-same");
        }
        assertThat(opens(link)).isFalse();

        asker.send("POST", "people/" + second.accountId() + "/enablings").expect(204);
        ApiClient.of(second).send("POST", path + "/confirmations").expect(403);
        ApiClient.inNewSession(second).send("POST", path + "/confirmations").expect(204);
        assertThat(opens(link)).isTrue();
        assertThat(ApiClient.of(founder).list("people/security-log?kind=PASSWORD_LINK_CONFIRMED"))
                .hasSize(1);
    }

    private static boolean opens(Reply link) {
        return APPLICATION
                .the(PasswordLinkService.class)
                .login(link.expect(201).object().getString("page").replaceFirst(".*#", ""))
                .isPresent();
    }

    @Test
    void aSecondAdministratorRemovesAndErasesTheOneWhoLeft() {
        ApiClient leaving = ApiClient.of(founder);
        ApiClient staying = ApiClient.of(clerk);
        String ofFounder = "people/" + founder.accountId();
        String login = APPLICATION.the(AccountService.class).login(founder.accountId());
        String invitation = TestPeople.invite(founder, "friend@led", Role.CLERK);
        assertThat(leaving.send("DELETE", ofFounder + "/appointments").faults()).containsExactly("team.last-admin");
        staying.send("POST", "people/" + clerk.accountId() + "/appointments").expect(403);
        leaving.send("POST", "people/" + clerk.accountId() + "/appointments").expect(403);
        ApiClient.inNewSession(founder)
                .send("POST", "people/" + clerk.accountId() + "/appointments")
                .expect(204);
        assertThat(staying.list("people")).hasSize(2).allMatch(one -> one.getBoolean("administrator"));

        staying.send("DELETE", ofFounder + "/appointments").expect(204);
        leaving.get("people/access").expect(403);
        assertThat(APPLICATION.the(InvitationService.class).look(invitation)).isEmpty();
        assertThat(staying.send("POST", ofFounder + "/erasures").faults()).containsExactly("team.erase-enabled");
        staying.send("POST", ofFounder + "/disablings").expect(204);
        staying.send("POST", ofFounder + "/erasures").expect(204);
        staying.send("POST", ofFounder + "/enablings").expect(404);
        assertThat(APPLICATION.the(AccountService.class).byLogin(login)).isEmpty();
        assertThat(APPLICATION
                        .the(AccountService.class)
                        .byId(founder.accountId())
                        .orElseThrow()
                        .displayName())
                .isEqualTo("–");
    }

    @Test
    void aProgramThatDeletesItsOldKeyKeepsTheNewOne() {
        ApiClient old = ApiClient.of(founder);
        String id = old.list("people/keys").getFirst().getString("id");
        String next = old.post(
                        "people/keys",
                        Body.of("label", "Next").and("scopes", List.of("ALL")).and("days", 1))
                .object()
                .getString("key");
        old.send("DELETE", "people/keys/" + id).expect(204);
        ApiClient.VISITOR.with("Authorization", "Bearer " + next).get("people").expect(200);
    }
}
