package com.jitrace.app.organisation.factor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.goods.code.CodeDownloadService;
import com.jitrace.app.goods.code.CodeExportService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.ApiKeyService;
import com.jitrace.app.organisation.account.ApiKeySettings;
import com.jitrace.app.organisation.account.PasswordLinkService;
import com.jitrace.app.organisation.account.PasswordResetService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.session.SecondFactorRequiredException;
import com.jitrace.app.organisation.session.UserSessionRepository;
import com.jitrace.app.organisation.session.UserSessionStore;
import com.jitrace.app.supply.recall.RecallApprovalHandler;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestPeople;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FactorsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND = TestOrganisation.brand(APPLICATION, "Factors");
    private static final SignedInUser ADMIN = BRAND.person(Role.BRAND_ADMIN);

    /** "12345678901234567890" of RFC 6238, appendix B. */
    private static final String SECRET = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

    private final SecondFactorService secondFactorService = APPLICATION.the(SecondFactorService.class);
    private final SecondFactorChallengeService secondFactorChallengeService =
            APPLICATION.the(SecondFactorChallengeService.class);

    /** A session after the right password. */
    private record Tab(SignedInUser who, String hash) {
        static Tab of(SignedInUser who) {
            String hash = SecretTokens.sha256(UUID.randomUUID().toString());
            APPLICATION
                    .the(UserSessionStore.class)
                    .keep(
                            hash,
                            new UserSessionStore.Kept(
                                    who.accountId(), 1, APPLICATION.clock().millis()));
            return new Tab(who, hash);
        }

        SessionAssuranceService.Level level() {
            return APPLICATION.the(SessionAssuranceService.class).read(hash);
        }

        <T> T does(Supplier<T> work) {
            try (RequestOrigin.Visit visit =
                    new RequestOrigin("192.0.2.1", hash, level() != SessionAssuranceService.Level.FULL, "").enter()) {
                return APPLICATION.as(who, work);
            }
        }
    }

    @Test
    void theCodesAreThoseOfTheStandard() {
        assertThat(Stream.of(59L, 1111111109L, 1234567890L, 20000000000L)
                        .map(seconds -> TotpCodes.at(SECRET, seconds * 1000)))
                .containsExactly("287082", "081804", "005924", "353130");
    }

    @Test
    void eachCodeCountsOnceAndGuessesMustWait() {
        Tab first = newcomer("once@factors");
        Tab other = Tab.of(first.who());
        String recovery =
                ((SecondFactorService.Changed) addApp(first)).recoveryCodes().getFirst();
        assertThat(other.does(() -> secondFactorChallengeService.code(code()))).contains("factors.code-wrong");
        assertThat(other.level()).isEqualTo(SessionAssuranceService.Level.MUST_SHOW);
        assertThatThrownBy(() -> other.does(secondFactorService::renewRecoveryCodes))
                .isInstanceOf(SecondFactorRequiredException.class);
        assertThat(Tab.of(ADMIN).does(() -> secondFactorChallengeService.code(recovery)))
                .isPresent();
        assertThat(other.does(() -> secondFactorChallengeService.code(recovery.toLowerCase(Locale.ROOT))))
                .isEmpty();
        assertThat(other.level()).isEqualTo(SessionAssuranceService.Level.FULL);
        APPLICATION.clock().move(Duration.ofMinutes(1));
        for (int i = 0; i < 5; i++) {
            assertThat(other.does(() -> secondFactorChallengeService.code(recovery)))
                    .contains("factors.code-wrong");
        }
        assertThat(other.does(() -> secondFactorChallengeService.code(code()))).contains("password.wait");
    }

    @Test
    void exportsRecallsKeysAndPeopleNeedItAgain() {
        BatchRef ref = new BatchRef(BRAND.codes(BRAND.product("Guarded"), 10));
        CodeExportService codeExportService = APPLICATION.the(CodeExportService.class);
        String request = ((CodeExportService.Asked)
                        BRAND.as(Role.BRAND_USER, () -> codeExportService.askForAll(ref, "csv")))
                .request()
                .id();
        Tab tab = newcomer("again@factors");
        addApp(tab);
        APPLICATION.clock().move(UserSessionRepository.RECENT.plusSeconds(1));
        List<Supplier<?>> steps = List.of(
                () -> codeExportService.askForAll(ref, "csv"),
                () -> APPLICATION.the(ApprovalService.class).decide(request, true),
                () -> APPLICATION.the(CodeDownloadService.class).link(request),
                () -> APPLICATION
                        .the(ApiKeyService.class)
                        .create(new ApiKeySettings("k", Set.of(ApiKeyScope.ALL), Duration.ofDays(1))),
                () -> APPLICATION.the(TeamService.class).invite("x@factors", "X", Set.of(Role.CLERK)),
                () -> APPLICATION.the(PasswordResetService.class).helpColleague(ADMIN.accountId()),
                secondFactorService::renewRecoveryCodes);
        steps.forEach(
                step -> assertThatThrownBy(() -> tab.does(step)).isInstanceOf(SecondFactorRequiredException.class));
        assertThat(APPLICATION.the(RecallApprovalHandler.class).needsRecentFactor())
                .isTrue();
        assertThat(tab.does(() -> secondFactorChallengeService.code(code()))).isEmpty();
        steps.forEach(tab::does);
        APPLICATION.settle();
    }

    @Test
    void anOrganisationRequiresItAndAHelpersLinkBeginsAnew() {
        SecondFactorPolicyService secondFactorPolicyService = APPLICATION.the(SecondFactorPolicyService.class);
        Tab admin = Tab.of(TestOrganisation.partner(APPLICATION, "Strict").person(Role.DISTRIBUTOR));
        Tab clerk = Tab.of(TestPeople.colleague(admin.who(), "clerk@strict", Role.CLERK));
        assertThat(List.of(
                        admin.does(() -> secondFactorPolicyService.require(true)),
                        admin.does(secondFactorPolicyService::isRequired)))
                .containsOnly(false);
        addApp(admin);
        admin.does(() -> secondFactorPolicyService.require(true));
        assertThat(clerk.level()).isEqualTo(SessionAssuranceService.Level.MUST_ADD);
        addApp(clerk);
        String app = clerk.does(secondFactorService::own).getFirst().id();
        assertThat(clerk.does(() -> secondFactorService.remove(app)))
                .isEqualTo(new SecondFactorService.NotChanged("factors.last"));
        assertThat(admin.does(() -> secondFactorService.remove(app)))
                .isEqualTo(new SecondFactorService.NotChanged("factors.unknown"));
        assertThatThrownBy(() -> clerk.does(() -> secondFactorPolicyService.require(false)))
                .isInstanceOf(AccessDeniedException.class);
        PasswordResetService.Link link = (PasswordResetService.Link) admin.does(() -> APPLICATION
                .the(PasswordResetService.class)
                .helpColleague(clerk.who().accountId()));
        APPLICATION.the(PasswordLinkService.class).choose(link.token(), TestPeople.PASSWORD);
        assertThat(Tab.of(clerk.who()).level()).isEqualTo(SessionAssuranceService.Level.MUST_ADD);
    }

    @Test
    void anOldSessionAddsNoFirstFactorAndBadAnswersAreRefused() {
        Tab tab = newcomer("old@factors");
        for (String answer : List.of("", "{}", "null", "{\"rawId\":\"AA\",\"response\":{}}")) {
            assertThat(APPLICATION.the(PasskeySignInService.class).signIn(answer))
                    .isEmpty();
            assertThat(tab.does(() -> secondFactorService.addPasskey("Key", answer)))
                    .isInstanceOf(SecondFactorService.NotChanged.class);
        }
        APPLICATION.clock().move(UserSessionRepository.RECENT.plusSeconds(1));
        assertThat(addApp(tab)).isEqualTo(new SecondFactorService.NotChanged("factors.sign-in-again"));
    }

    private static Tab newcomer(String login) {
        return Tab.of(TestPeople.colleague(ADMIN, login, Role.BRAND_ADMIN));
    }

    private SecondFactorService.Change addApp(Tab tab) {
        return tab.does(() -> secondFactorService.addApp("Phone", SECRET, code()));
    }

    private static String code() {
        return TotpCodes.at(SECRET, APPLICATION.clock().millis());
    }
}
