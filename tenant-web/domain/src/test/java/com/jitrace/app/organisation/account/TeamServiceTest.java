package com.jitrace.app.organisation.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class TeamServiceTest {
    private static final String PASSWORD = "seven plain words of a colleague";
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND = TestOrganisation.brand(APPLICATION, "Team");

    private final TeamService teamService = APPLICATION.the(TeamService.class);
    private final InvitationService invitationService = APPLICATION.the(InvitationService.class);

    @Test
    void aDemotedAdministratorCannotTakeTheRoleBack() {
        SignedInUser clerk = demoted("demoted@team");
        assertThatThrownBy(() -> APPLICATION.as(
                        clerk, () -> teamService.changeRoles(clerk.accountId(), Set.of(Role.BRAND_ADMIN))))
                .isInstanceOf(AccessDeniedException.class);
        String last = BRAND.person(Role.BRAND_ADMIN).accountId();
        assertThat(BRAND.as(Role.BRAND_ADMIN, () -> teamService.disable(last)))
                .isEqualTo(new TeamService.NotDone("team.last-admin"));
    }

    @Test
    void theMigrationEndsTheLeadThatTheFirstReleaseLeft() throws IOException {
        SignedInUser clerk = demoted("stored@team");
        TestSessions.inControlTransaction(
                session -> session.find(Account.class, clerk.accountId()).asAdministrator(true));
        assertThat(APPLICATION.as(clerk, teamService::mayLead)).isTrue();
        TestOrganisation operators = TestOrganisation.operator(APPLICATION);
        assertThat(operators.as(Role.OPERATOR, teamService::mayLead)).isTrue();

        try (InputStream file = Objects.requireNonNull(
                TeamServiceTest.class.getResourceAsStream("/db/control/V6__demoted_administrators.sql"))) {
            String sql = new String(file.readAllBytes(), StandardCharsets.UTF_8).replaceAll("(?m)^--.*$|;", "");
            TestSessions.inControlTransaction(
                    session -> session.createNativeMutationQuery(sql).executeUpdate());
        }
        assertThat(APPLICATION.as(clerk, teamService::mayLead)).isFalse();
        assertThat(operators.as(Role.OPERATOR, teamService::mayLead)).isTrue();
    }

    @Test
    void theNameOfAnOperatorWhoHasNotComeInIsGivenToNoOther() {
        TestOrganisation operators = TestOrganisation.operator(APPLICATION);
        Set<Role> operator = Set.of(Role.OPERATOR);
        String link = invitationService.invite(
                operators.id(), new Invitee("op2", "op2", operator, true), InvitationService.BY_THE_INSTALLATION);

        TeamService.Change taken = new TeamService.NotDone("team.login-taken");
        assertThat(operators.as(Role.OPERATOR, () -> teamService.invite("op2", "Second account", operator)))
                .isEqualTo(taken);
        assertThat(BRAND.as(Role.BRAND_ADMIN, () -> teamService.invite("op2", "Clerk", Set.of(Role.CLERK))))
                .isEqualTo(taken);
        assertThat(invitationService.accept(link, PASSWORD)).isEqualTo(new InvitationService.Joined("op2"));
    }

    /** Comes in as an administrator, and is made a clerk. */
    private SignedInUser demoted(String login) {
        AccountService accountService = APPLICATION.the(AccountService.class);
        TeamService.Invited invited = (TeamService.Invited)
                BRAND.as(Role.BRAND_ADMIN, () -> teamService.invite(login, login, Set.of(Role.BRAND_ADMIN)));
        invitationService.accept(invited.token(), PASSWORD);
        String id = accountService.byLogin(login).orElseThrow().accountId();
        assertThat(BRAND.as(Role.BRAND_ADMIN, () -> teamService.changeRoles(id, Set.of(Role.CLERK))))
                .isEqualTo(new TeamService.Done());
        return accountService.byLogin(login).orElseThrow();
    }
}
