package com.jitrace.app.organisation.signon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.ApiKeyService;
import com.jitrace.app.organisation.account.ApiKeySettings;
import com.jitrace.app.organisation.account.PasswordResetService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestPeople;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SignOnServiceIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND = TestOrganisation.brand(APPLICATION, "Federated");
    private static final Map<Role, String> GROUPS =
            Map.of(Role.BRAND_ADMIN, "heads", Role.CLERK, "gate", Role.AUDITOR, "audit");

    private final FakeProvider provider = APPLICATION.the(FakeProvider.class);
    private final SignOnService signOnService = APPLICATION.the(SignOnService.class);
    private final SignOnSettingsService signOnSettingsService = APPLICATION.the(SignOnSettingsService.class);
    private String state = "";

    @BeforeEach
    void begin() throws IdentityProviderException {
        assertThat(connect(provider.issuer(), "secret", GROUPS)).isEmpty();
        String query = signOnService.begin(BRAND.id(), "attempt").getQuery();
        assertThat(query).contains("code_challenge_method=S256");
        state = query.replaceAll(".*state=|&.*", "");
        provider.vouchesFor("anne", "heads");
        provider.claims.put("nonce", query.replaceAll(".*nonce=|&.*", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"iss", "aud", "nonce", "exp", "signature"})
    void aTokenThatDoesNotFitIsRefused(String what) {
        provider.claims.replace(what, what.equals("exp") ? 1 : "another");
        provider.forges = what.equals("signature");
        assertThatThrownBy(this::finish).hasMessageStartingWith("UNREADABLE");
    }

    @Test
    void anotherBrowserOrOrganisationCannotFinish() {
        assertThatThrownBy(() -> signOnService.finish(BRAND.id(), "another", state, "code"))
                .hasMessage("START_AGAIN");
        assertThatThrownBy(() -> signOnService.finish(new OrganisationId("0".repeat(32)), "attempt", state, "code"))
                .hasMessage("START_AGAIN");
    }

    @Test
    void rolesAndAccessFollowTheProvider() throws IdentityProviderException {
        SignedInUser head = finish();
        assertThat(belongsAfter(SignOnService.ASKED_EACH, head)).isTrue();
        provider.vouchesFor("anne", "gate", "audit");
        assertThat(belongsAfter(SignOnService.ASKED_EACH, head)).isFalse();
        SignedInUser auditor = finish();
        assertThat(auditor.accountId()).isEqualTo(head.accountId());
        assertThat(auditor.roles()).containsExactly(Role.AUDITOR);
        provider.vouchesFor("anne", "canteen");
        assertThat(belongsAfter(SignOnService.ASKED_EACH, auditor)).isFalse();
        assertThatThrownBy(this::finish).hasMessage("NO_ACCESS");
    }

    @Test
    void aSilentProviderCountsForFiveMinutesAndARefusalAtOnce() throws IdentityProviderException {
        SignedInUser anne = finish();
        provider.tokenStatus = 503;
        assertThat(belongsAfter(SignOnService.VOUCHED_FOR.minusSeconds(1), anne))
                .isTrue();
        assertThat(belongsAfter(Duration.ofSeconds(1), anne)).isFalse();
        provider.tokenStatus = 200;
        assertThat(belongsAfter(SignOnService.ASKED_EACH, anne)).isTrue();
        provider.tokenStatus = 400;
        assertThat(belongsAfter(SignOnService.ASKED_EACH, anne)).isFalse();
        assertThat(signOnService.stillBelongs(anne)).isFalse();
    }

    @Test
    void suchAnAccountTakesNoOtherAndGetsNothingThatOutlastsIt() throws IdentityProviderException {
        String admin = BRAND.person(Role.BRAND_ADMIN).accountId();
        provider.vouchesFor(APPLICATION.the(AccountService.class).login(admin), "heads");
        SignedInUser namesake = finish();
        assertThat(namesake.accountId()).isNotEqualTo(admin);
        assertThatThrownBy(() -> TestPeople.invite(namesake, "backup@federated", Role.BRAND_ADMIN))
                .isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(() -> APPLICATION.as(
                        namesake,
                        () -> APPLICATION
                                .the(ApiKeyService.class)
                                .create(new ApiKeySettings("k", Set.of(ApiKeyScope.ALL), Duration.ofDays(1)))))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(BRAND.as(
                        Role.BRAND_ADMIN,
                        () -> APPLICATION.the(PasswordResetService.class).helpColleague(namesake.accountId())))
                .isEqualTo(new PasswordResetService.NoLink("provider.decides"));
        BRAND.as(Role.BRAND_ADMIN, () -> APPLICATION.the(TeamService.class).disable(namesake.accountId()));
        assertThatThrownBy(this::finish).hasMessage("NO_ACCESS");
    }

    @Test
    void onlyAnAdministratorSetsOnlyAnAllowedProviderWithOwnRoles() throws IdentityProviderException {
        SignedInUser anne = finish();
        assertThat(connect(provider.issuer().replace("127.0.0.1", "localhost"), "secret", GROUPS))
                .contains("provider.NOT_ALLOWED");
        assertThat(connect(provider.issuer() + "/other", "secret", GROUPS)).contains("provider.UNREADABLE");
        assertThat(connect(provider.issuer() + "/other", "", GROUPS)).contains("provider.incomplete");
        assertThat(connect(provider.issuer(), "", Map.of(Role.OPERATOR, "heads")))
                .contains("provider.incomplete");
        assertThatThrownBy(() -> BRAND.as(Role.CLERK, signOnSettingsService::present))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(connect(provider.issuer(), "", GROUPS)).isEmpty();
        assertThat(signOnService.stillBelongs(anne)).isFalse();
    }

    private Optional<String> connect(String issuer, String secret, Map<Role, String> groups) {
        return BRAND.as(
                Role.BRAND_ADMIN,
                () -> signOnSettingsService.connect(
                        new IdentityProvider(IdentityProviderKind.OTHER, issuer, "jitrace", secret, "", "", groups)));
    }

    private SignedInUser finish() throws IdentityProviderException {
        return signOnService.finish(BRAND.id(), "attempt", state, "code");
    }

    private boolean belongsAfter(Duration time, SignedInUser who) {
        APPLICATION.clock().move(time);
        return signOnService.stillBelongs(who);
    }
}
