package com.jitrace.app.organisation.account;

import static com.jitrace.app.testing.TestPeople.PASSWORD;
import static com.jitrace.app.testing.TestPeople.colleague;
import static com.jitrace.app.testing.TestPeople.invite;
import static com.jitrace.app.testing.TestPeople.news;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.goods.code.CodeExportService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.session.UserSessionRepository;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestPeople;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LinksOfPeopleTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND = TestOrganisation.brand(APPLICATION, "Links");
    private static final SignedInUser ADMIN = BRAND.person(Role.BRAND_ADMIN);
    private static final InvitationService.Acceptance GONE = new InvitationService.NotJoined("join.gone");

    private final TeamService teamService = APPLICATION.the(TeamService.class);
    private final InvitationService invitationService = APPLICATION.the(InvitationService.class);

    @Test
    void aPasswordLinkNeedsASignInWithinTheLastTenMinutes() {
        SignedInUser helped = TestPeople.colleague(ADMIN, "forgetful@links", Role.BRAND_USER);
        String session = TestPeople.newSession(ADMIN);
        APPLICATION.clock().move(UserSessionRepository.RECENT.plusSeconds(1));

        assertThat(TestPeople.inSession(
                        ADMIN,
                        session,
                        () -> APPLICATION.the(PasswordResetService.class).helpColleague(helped.accountId())))
                .isEqualTo(new PasswordResetService.NoLink("password.link-sign-in"));
    }

    @Test
    void anInvitationNamesItsMakerAndOnlyItsOrganisationWithdrawsIt() {
        String token = invite(ADMIN, "wrong@links", Role.CLERK);
        TestOrganisation others = TestOrganisation.operator(APPLICATION);
        assertThat(others.as(Role.OPERATOR, () -> teamService.withdraw("wrong@links")))
                .isEqualTo(others.as(Role.OPERATOR, () -> teamService.withdraw("none@links")));
        assertThatThrownBy(() -> BRAND.as(Role.CLERK, () -> teamService.withdraw("wrong@links")))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(invitationService.look(token).orElseThrow().invitedBy()).isEqualTo(ADMIN.displayName());
        APPLICATION.as(ADMIN, () -> teamService.withdraw("wrong@links"));
        assertThat(invitationService.accept(token, PASSWORD)).isEqualTo(GONE);
    }

    @Test
    void anOperatorCannotWithdrawTheLinkOfAnother() {
        TestOrganisation operators = TestOrganisation.operator(APPLICATION);
        String token = invitationService.invite(
                operators.id(),
                new Invitee("op7", "op7", Set.of(Role.OPERATOR), true),
                InvitationService.BY_THE_INSTALLATION);
        assertThat(operators.as(Role.OPERATOR, () -> teamService.withdraw("op7")))
                .isInstanceOf(TeamService.NotDone.class);
        assertThat(invitationService.look(token)).isPresent();
    }

    @Test
    void linksEndWithTheRightOfTheirMaker() {
        SignedInUser leaving = colleague(ADMIN, "leaving@links", Role.BRAND_ADMIN);
        String backup = invite(leaving, "backup@links", Role.BRAND_ADMIN);
        String password = passwordLink(leaving, ADMIN);
        APPLICATION.as(ADMIN, () -> teamService.disable(leaving.accountId()));
        APPLICATION.as(ADMIN, () -> teamService.enable(leaving.accountId()));
        assertThat(invitationService.accept(backup, PASSWORD)).isEqualTo(GONE);
        assertThat(APPLICATION.the(PasswordLinkService.class).login(password)).isEmpty();
        String second = invite(leaving, "backup@links", Role.BRAND_ADMIN);
        APPLICATION.as(ADMIN, () -> teamService.changeRoles(leaving.accountId(), Set.of(Role.CLERK)));
        assertThat(invitationService.accept(second, PASSWORD)).isEqualTo(GONE);
    }

    @Test
    void anAdministratorIsNotTheSecondPersonByAnAccountThatHeOpened() {
        String ref = BRAND.codes(BRAND.product("Twice"), 10);
        SignedInUser second = colleague(ADMIN, "second@links", Role.BRAND_ADMIN);
        SignedInUser third = colleague(ADMIN, "third@links", Role.BRAND_ADMIN);
        assertThat(approve(ref, ADMIN, second))
                .as("a new brand has no one else")
                .isInstanceOf(ApprovalService.Decided.class);
        APPLICATION.clock().move(SamePersonAccountFinder.COUNTED_FOR);
        SignedInUser puppet = colleague(ADMIN, "puppet@links", Role.BRAND_ADMIN);
        APPLICATION.the(PasswordLinkService.class).choose(passwordLink(ADMIN, third), PASSWORD);
        assertThat(List.of(
                        approve(ref, ADMIN, puppet),
                        approve(ref, puppet, ADMIN),
                        approve(ref, ADMIN, third),
                        approve(ref, puppet, third)))
                .hasOnlyElementsOfType(ApprovalService.Hindered.class);
        assertThat(news(second)).contains("security.administrator puppet@links");
        assertThat(approve(ref, ADMIN, second)).isInstanceOf(ApprovalService.Decided.class);
    }

    @Test
    void aResetEndsTheKeysAndLinksOfAnIntruder() {
        SignedInUser helper = TestOrganisation.brand(APPLICATION, "Robbed").person(Role.BRAND_ADMIN);
        SignedInUser robbed = colleague(helper, "robbed@links", Role.BRAND_ADMIN);
        String key = APPLICATION.the(ApiKeyIssuer.class).issue("robbed@links", "intruder", Duration.ofDays(366));
        String invitation = invite(robbed, "intruder@links", Role.BRAND_ADMIN);
        String password = passwordLink(robbed, helper);
        assertThat(APPLICATION.the(ApiKeyAuthenticator.class).holder(key)).isPresent();

        APPLICATION.the(PasswordLinkService.class).choose(passwordLink(helper, robbed), PASSWORD);

        assertThat(APPLICATION.the(ApiKeyAuthenticator.class).holder(key)).isEmpty();
        assertThat(invitationService.accept(invitation, PASSWORD)).isEqualTo(GONE);
        assertThat(APPLICATION.the(PasswordLinkService.class).login(password)).isEmpty();
    }

    @Test
    void oneOfTwoAdministratorsIsNotBothByAPasswordLink() {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Two");
        String ref = brand.codes(brand.product("Pair"), 10);
        SignedInUser first = brand.person(Role.BRAND_ADMIN);
        SignedInUser second = colleague(first, "other@links", Role.BRAND_ADMIN);

        APPLICATION.the(PasswordLinkService.class).choose(passwordLink(first, second), PASSWORD);

        assertThat(List.of(approve(ref, first, second), approve(ref, second, first)))
                .hasOnlyElementsOfType(ApprovalService.Hindered.class);
        APPLICATION.clock().move(SamePersonAccountFinder.COUNTED_FOR);
        assertThat(approve(ref, first, second)).isInstanceOf(ApprovalService.Decided.class);
    }

    @Test
    void furtherResetsDoNotHideTheFirst() {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Circle");
        String ref = brand.codes(brand.product("Round"), 10);
        SignedInUser first = brand.person(Role.BRAND_ADMIN);
        SignedInUser second = brand.anotherPerson(Role.BRAND_ADMIN);

        PasswordLinkService passwordLinkService = APPLICATION.the(PasswordLinkService.class);
        passwordLinkService.choose(passwordLink(first, second), PASSWORD);
        passwordLinkService.choose(
                passwordLink(colleague(second, "between@links", Role.BRAND_ADMIN), second), PASSWORD);
        assertThat(approve(ref, first, second)).isInstanceOf(ApprovalService.Hindered.class);
        passwordLinkService.choose(passwordLink(second, first), PASSWORD);
        assertThat(approve(ref, first, second)).isInstanceOf(ApprovalService.Hindered.class);
    }

    private static ApprovalService.Decision approve(String ref, SignedInUser asker, SignedInUser decider) {
        CodeExportService.Asked asked = (CodeExportService.Asked) APPLICATION.as(
                asker, () -> APPLICATION.the(CodeExportService.class).askForAll(new BatchRef(ref), "csv"));
        ApprovalService.Decision decision = APPLICATION.as(
                decider,
                () -> APPLICATION
                        .the(ApprovalService.class)
                        .decide(asked.request().id(), true));
        APPLICATION.settle();
        return decision;
    }

    private static String passwordLink(SignedInUser helper, SignedInUser helped) {
        return ((PasswordResetService.Link) TestPeople.inNewSession(
                        helper,
                        () -> APPLICATION.the(PasswordResetService.class).helpColleague(helped.accountId())))
                .token();
    }
}
