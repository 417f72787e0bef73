package com.jitrace.app.organisation.account;

import static com.jitrace.app.testing.TestPeople.PASSWORD;
import static com.jitrace.app.testing.TestPeople.colleague;
import static com.jitrace.app.testing.TestPeople.signInFrom;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.governance.ApplicantStatusService;
import com.jitrace.app.governance.BrandApplicationForm;
import com.jitrace.app.governance.BrandApplicationService;
import com.jitrace.app.organisation.credential.SignInThrottle;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FailedSignInsTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final SignedInUser ADMIN =
            TestOrganisation.partner(APPLICATION, "Guessed").person(Role.DISTRIBUTOR);

    @Test
    void aKnownAndAnUnknownNameGetTheSameAnswersAndTheOwnerComesInFromAnotherNet() {
        colleague(ADMIN, "anne@guessed", Role.CLERK);
        assertThat(guesses("anne@guessed"))
                .isEqualTo(guesses("anne@nowhere"))
                .contains(new AccountService.WaitFirst(2));
        assertThat(signInFrom("192.0.2.99", "anne@guessed", PASSWORD)).isInstanceOf(AccountService.WaitFirst.class);
        assertThat(signInFrom("192.0.2.99", "änne@guessed", PASSWORD))
                .isInstanceOf(AccountService.WrongNameOrPassword.class);
        assertThat(signInFrom("198.51.100.1", "Anne@guessed", PASSWORD)).isInstanceOf(AccountService.Welcome.class);
    }

    private static List<AccountService.SignIn> guesses(String login) {
        return IntStream.range(0, 7)
                .mapToObj(i -> signInFrom("192.0.2." + i, login, "a guess"))
                .toList();
    }

    @Test
    @Tag("mysql")
    void guessesFromManyNetsLeaveEachNetOneTryForADay() {
        SignInThrottle signInThrottle = APPLICATION.the(SignInThrottle.class);
        for (int net = 0; net <= SignInThrottle.ALL_NETS_TRIES_MAX; net++) {
            assertThat(signInThrottle.take("many", "net " + net)).isZero();
        }
        assertThat(signInThrottle.take("many", "net 0")).isEqualTo(900);
        APPLICATION.clock().move(Duration.ofHours(25));
        signInThrottle.forgetOld();
        assertThat(List.of(signInThrottle.take("many", "net 0"), signInThrottle.take("many", "net 0")))
                .containsOnly(0L);
    }

    @Test
    void anApplicationDoesNotTellThatANameExists() {
        colleague(ADMIN, "taken@guessed", Role.CLERK);
        BrandApplicationService.Applied applied = (BrandApplicationService.Applied) APPLICATION
                .the(BrandApplicationService.class)
                .apply(
                        new BrandApplicationForm(
                                "Curious Ltd", "", "Curious", "curious.example", "4099001", "C", "taken@guessed", 1),
                        Optional.empty());
        assertThat(APPLICATION
                        .the(ApplicantStatusService.class)
                        .look(applied.key())
                        .orElseThrow()
                        .loginFree())
                .isTrue();
    }
}
