package com.jitrace.app.organisation.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class TeamTest {
    private static final String PASSWORD = "seven plain words of a colleague";
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND = TestOrganisation.brand(APPLICATION, "Team");

    private final Team team = APPLICATION.the(Team.class);
    private final Invitations invitations = APPLICATION.the(Invitations.class);

    @Test
    void aDemotedAdministratorCannotTakeTheRoleBack() {
        SignedIn clerk = demoted("demoted@team");
        assertThatThrownBy(() ->
                        APPLICATION.as(clerk, () -> team.changeRoles(clerk.accountId(), Set.of(Role.BRAND_ADMIN))))
                .isInstanceOf(NotAllowed.class);
        String last = BRAND.person(Role.BRAND_ADMIN).accountId();
        assertThat(BRAND.as(Role.BRAND_ADMIN, () -> team.disable(last))).isEqualTo(new Team.NotDone("team.last-admin"));
    }

    @Test
    void theMigrationEndsTheLeadThatTheFirstReleaseLeft() throws IOException {
        SignedIn clerk = demoted("stored@team");
        Databases databases = APPLICATION.the(Databases.class);
        databases.control(
                session -> session.find(Account.class, clerk.accountId()).asAdministrator(true));
        assertThat(APPLICATION.as(clerk, team::mayLead)).isTrue();
        TestOrganisation operators = TestOrganisation.operator(APPLICATION);
        assertThat(operators.as(Role.OPERATOR, team::mayLead)).isTrue();

        try (InputStream file = Objects.requireNonNull(
                TeamTest.class.getResourceAsStream("/db/control/V6__demoted_administrators.sql"))) {
            String sql = new String(file.readAllBytes(), StandardCharsets.UTF_8).replaceAll("(?m)^--.*$|;", "");
            databases.control(session -> session.createNativeMutationQuery(sql).executeUpdate());
        }
        assertThat(APPLICATION.as(clerk, team::mayLead)).isFalse();
        assertThat(operators.as(Role.OPERATOR, team::mayLead)).isTrue();
    }

    @Test
    void theNameOfAnOperatorWhoHasNotComeInIsGivenToNoOther() {
        TestOrganisation operators = TestOrganisation.operator(APPLICATION);
        Set<Role> operator = Set.of(Role.OPERATOR);
        String link = invitations.invite(
                operators.id(), new Invitee("op2", "op2", operator, true), Invitations.BY_THE_INSTALLATION);

        Team.Change taken = new Team.NotDone("team.login-taken");
        assertThat(operators.as(Role.OPERATOR, () -> team.invite("op2", "Second account", operator)))
                .isEqualTo(taken);
        assertThat(BRAND.as(Role.BRAND_ADMIN, () -> team.invite("op2", "Clerk", Set.of(Role.CLERK))))
                .isEqualTo(taken);
        assertThat(invitations.accept(link, PASSWORD)).isEqualTo(new Invitations.Joined("op2"));
    }

    /** Comes in as an administrator, and is made a clerk. */
    private SignedIn demoted(String login) {
        Accounts accounts = APPLICATION.the(Accounts.class);
        Team.Invited invited =
                (Team.Invited) BRAND.as(Role.BRAND_ADMIN, () -> team.invite(login, login, Set.of(Role.BRAND_ADMIN)));
        invitations.accept(invited.token(), PASSWORD);
        String id = accounts.byLogin(login).orElseThrow().accountId();
        assertThat(BRAND.as(Role.BRAND_ADMIN, () -> team.changeRoles(id, Set.of(Role.CLERK))))
                .isEqualTo(new Team.Done());
        return accounts.byLogin(login).orElseThrow();
    }
}
