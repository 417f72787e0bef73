package com.jitrace.app.organisation.signon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestPeople;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("deep-app")
class VendorSignOnIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND = TestOrganisation.brand(APPLICATION, "Vendors");
    private static final String GROUP_ID = "0760b6cf-170e-4a14-91b3-4b78e0739963";
    private final SignOnService signOnService = APPLICATION.the(SignOnService.class);

    @Test
    void oktaHasItsGroupsInUserInfo() throws IdentityProviderException {
        VendorMock okta = connected(BRAND, IdentityProviderKind.OKTA, "", "Gate, north");
        assertRefused(okta, "NO_GROUPS");
        okta.person.put("groups", List.of("Everyone", "Gate, north"));
        SignedInUser clerk = signIn(BRAND, okta);
        assertThat(clerk.roles()).containsExactly(Role.CLERK);
        okta.userInfoStatus = 503;
        assertThat(belongsLater(clerk)).isTrue();
        okta.userInfoStatus = 200;
        okta.person.put("groups", "Gate, north");
        okta.replaceKey();
        assertThat(belongsLater(clerk))
                .as("with the next refresh token, a new key and one group as a text")
                .isTrue();
        okta.person.put("groups", List.of("Everyone"));
        assertThat(belongsLater(clerk)).isFalse();
        okta.userInfoSubject = "another";
        assertRefused(okta, "UNREADABLE");
    }

    @Test
    void entraSendsIdsOfUpTo200GroupsOrAppRoles() throws IdentityProviderException {
        VendorMock entra = connected(BRAND, IdentityProviderKind.ENTRA, "", GROUP_ID);
        assertRefused(entra, "NO_GROUPS");
        entra.person.put("groups", List.of(GROUP_ID));
        assertThat(belongsLater(signIn(BRAND, entra))).isTrue();
        entra.person.put("groups", Collections.nCopies(201, GROUP_ID));
        assertRefused(entra, "TOO_MANY_GROUPS");
        assertThat(entra.calls).containsOnly("openid-configuration", "keys", "token");
        connect(BRAND.person(Role.BRAND_ADMIN), entra, "roles", "Gate.Scan");
        entra.person.put("roles", List.of("Gate.Scan"));
        assertThat(belongsLater(signIn(BRAND, entra))).isTrue();
    }

    @Test
    void googleAdmitsByWorkspaceDomainOrAddress() throws IdentityProviderException {
        VendorMock google = connected(BRAND, IdentityProviderKind.GOOGLE, "", "works.example, Gate@maker.example");
        google.person.putAll(Map.of("email", "gate@maker.example", "email_verified", true));
        assertRefused(google, "NO_ACCESS");
        google.person.put("hd", "maker.example");
        SignedInUser clerk = signIn(BRAND, google);
        assertThat(List.of(belongsLater(clerk), belongsLater(clerk))).containsOnly(true);
        google.person.put("email", "canteen@maker.example");
        assertThat(belongsLater(clerk)).isFalse();
        google.person.put("hd", "works.example");
        assertThat(signIn(BRAND, google).roles()).containsExactly(Role.CLERK);
        google.person.put("email_verified", false);
        assertRefused(google, "NO_ACCESS");
    }

    @Test
    void anExpiredSecretIsToldWithTheProvidersReason() throws IdentityProviderException {
        VendorMock entra = withAClerk(BRAND);
        SignedInUser clerk = signIn(BRAND, entra);
        entra.secretExpired = true;
        assertThat(belongsLater(clerk)).isTrue();
        assertRefused(entra, "CLIENT: invalid_client AADSTS7000222");
        assertThat(TestPeople.news(BRAND.person(Role.BRAND_ADMIN)))
                .filteredOn(one -> one.startsWith("security.provider-client invalid_client AADSTS7000222"))
                .hasSize(1);
        APPLICATION.clock().move(SignOnService.VOUCHED_FOR);
        assertThat(signOnService.stillBelongs(clerk)).isFalse();
        String state = entra.authorise(signOnService.begin(BRAND.id(), "attempt"));
        assertThat(signOnService.refusal(BRAND.id(), "attempt", state, "access_denied\nnot assigned"))
                .hasMessage("REFUSED: access_denied not assigned");
    }

    @Test
    void peopleAtWorkAreSignedOutWithTheProvidersAuthor() throws IdentityProviderException {
        VendorMock entra = withAClerk(BRAND);
        SignedInUser author = BRAND.anotherPerson(Role.BRAND_ADMIN);
        connect(author, entra, "", GROUP_ID);
        SignedInUser clerk = signIn(BRAND, entra);
        BRAND.as(Role.BRAND_ADMIN, () -> APPLICATION.the(TeamService.class).disable(author.accountId()));
        assertThat(signOnService.stillBelongs(clerk)).isFalse();
        assertRefused(entra, "UNCONFIRMED");
    }

    @Test
    void slowSignInsHoldUpNeitherAnotherOrganisationNorPeopleAtWork()
            throws IdentityProviderException, InterruptedException {
        TestOrganisation other = TestOrganisation.brand(APPLICATION, "Prompt");
        VendorMock prompt = withAClerk(other);
        VendorMock slow = withAClerk(BRAND);
        SignedInUser atWork = signIn(BRAND, slow);
        CountDownLatch waiting = new CountDownLatch(IdentityProviderClient.CALLS_MAX);
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        slow.beforeToken = () -> {
            waiting.countDown();
            released.join();
        };
        try (ExecutorService visitors = Executors.newCachedThreadPool()) {
            try {
                for (int i = 0; i < IdentityProviderClient.CALLS_MAX; i++) {
                    visitors.execute(new FutureTask<>(() -> signIn(BRAND, slow)));
                }
                assertThat(waiting.await(1, TimeUnit.MINUTES)).isTrue();
                slow.beforeToken = () -> {};
                assertRefused(slow, "SILENT: too many calls");
                assertThat(slow.calls).containsOnlyOnce("openid-configuration", "keys");
                assertThat(signIn(other, prompt).organisation()).isEqualTo(other.id());
                APPLICATION.clock().move(SignOnService.VOUCHED_FOR);
                assertThat(signOnService.stillBelongs(atWork)).isTrue();
            } finally {
                released.complete(true);
            }
        }
    }

    private static VendorMock withAClerk(TestOrganisation brand) {
        VendorMock entra = connected(brand, IdentityProviderKind.ENTRA, "", GROUP_ID);
        entra.person.put("groups", List.of(GROUP_ID));
        return entra;
    }

    private static VendorMock connected(
            TestOrganisation brand, IdentityProviderKind kind, String claim, String clerks) {
        VendorMock mock = new VendorMock(APPLICATION.the(FakeProvider.class), kind);
        connect(brand.person(Role.BRAND_ADMIN), mock, claim, clerks);
        return mock;
    }

    private static void connect(SignedInUser admin, VendorMock mock, String claim, String clerks) {
        IdentityProvider provider = new IdentityProvider(
                mock.kind,
                mock.issuer,
                "jitrace",
                "secret",
                mock.kind == IdentityProviderKind.GOOGLE ? "offline_access" : "",
                claim,
                Map.of(Role.CLERK, clerks));
        assertThat(APPLICATION.as(
                        admin,
                        () -> APPLICATION.the(SignOnSettingsService.class).connect(provider)))
                .isEmpty();
    }

    private SignedInUser signIn(TestOrganisation brand, VendorMock mock) throws IdentityProviderException {
        return signOnService.finish(
                brand.id(), "attempt", mock.authorise(signOnService.begin(brand.id(), "attempt")), "code");
    }

    private void assertRefused(VendorMock mock, String reason) {
        assertThatThrownBy(() -> signIn(BRAND, mock)).hasMessageStartingWith(reason);
    }

    private boolean belongsLater(SignedInUser who) {
        APPLICATION.clock().move(SignOnService.ASKED_EACH);
        return signOnService.stillBelongs(who);
    }
}
