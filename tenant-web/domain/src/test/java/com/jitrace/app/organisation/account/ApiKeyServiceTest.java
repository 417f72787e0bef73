package com.jitrace.app.organisation.account;

import static com.jitrace.app.testing.TestPeople.colleague;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ApiKeyServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final SignedInUser ADMIN =
            TestOrganisation.partner(APPLICATION, "Keys").person(Role.DISTRIBUTOR);

    private final ApiKeyService apiKeyService = APPLICATION.the(ApiKeyService.class);
    private final ApiKeyAuthenticator apiKeyAuthenticator = APPLICATION.the(ApiKeyAuthenticator.class);

    @Test
    void aReplacedKeyWorksBesideItsSuccessorForAWeek() {
        String old = create(ADMIN);
        ApiKeyService.Key listed = newest(ADMIN);
        assertThat(listed.usedAt()).isZero();
        apiKeyAuthenticator.holder(old);
        assertThat(newest(ADMIN).usedAt()).isEqualTo(APPLICATION.clock().millis());
        String next =
                APPLICATION.as(ADMIN, () -> apiKeyService.rotate(listed.id())).orElseThrow();
        assertThat(APPLICATION.as(ADMIN, () -> apiKeyService.rotate(listed.id())))
                .isEmpty();
        assertThat(apiKeyAuthenticator.holder(old)).isPresent().isEqualTo(apiKeyAuthenticator.holder(next));
        APPLICATION.clock().move(ApiKeyService.OVERLAP);
        assertThat(apiKeyAuthenticator.holder(old)).isEmpty();
        assertThat(apiKeyAuthenticator.holder(next)).isPresent();
    }

    @Test
    void onlyItsAdministratorsSeeAndRevokeAColleaguesKeyAndNoneGetsItsSuccessor() {
        SignedInUser clerk = colleague(ADMIN, "clerk@keys", Role.CLERK);
        String key = create(clerk);
        String id = newest(clerk).id();
        assertThat(APPLICATION.as(ADMIN, apiKeyService::ofOrganisation)).contains(newest(clerk));
        assertThatThrownBy(() -> APPLICATION.as(clerk, apiKeyService::ofOrganisation))
                .isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(() -> APPLICATION.as(clerk, () -> apiKeyService.revokeAny(id)))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(APPLICATION.as(ADMIN, () -> apiKeyService.rotate(id))).isEmpty();
        TestOrganisation.operator(APPLICATION).as(Role.OPERATOR, () -> apiKeyService.revokeAny(id));
        assertThat(apiKeyAuthenticator.holder(key)).isPresent();
        APPLICATION.as(ADMIN, () -> apiKeyService.revokeAny(id));
        assertThat(apiKeyAuthenticator.holder(key)).isEmpty();
    }

    @Test
    void theOnlyAdministratorOfAPartnerDoesNotBecomeAnAuditor() {
        assertThat(APPLICATION.as(
                        ADMIN,
                        () -> APPLICATION.the(TeamService.class).changeRoles(ADMIN.accountId(), Set.of(Role.AUDITOR))))
                .isEqualTo(new TeamService.NotDone("team.last-admin"));
    }

    private String create(SignedInUser who) {
        return APPLICATION
                .as(
                        who,
                        () -> apiKeyService.create(
                                new ApiKeySettings("line", Set.of(ApiKeyScope.READ), Duration.ofDays(30))))
                .orElseThrow();
    }

    private ApiKeyService.Key newest(SignedInUser who) {
        return APPLICATION.as(who, apiKeyService::own).getFirst();
    }
}
