package com.jitrace.app.organisation.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.organisation.credential.PasswordHasher;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.FullSlots;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Many people, or one program, sign in within the same second. */
class SigningInTogetherTest {
    private static final int TRIES = 60;
    private static final int FREE_TRIES = 5;

    private final TestApplication application = TestApplication.running();
    private final AccountService accountService = application.the(AccountService.class);

    @Test
    void eachWrongTryCountsAndTheLaterOnesMustWait() throws Exception {
        String login = someone();
        Callable<AccountService.SignIn> guess = () -> guess(login);
        Map<Class<?>, Integer> outcomes = new HashMap<>();
        try (ExecutorService people = Executors.newFixedThreadPool(TRIES)) {
            for (Future<AccountService.SignIn> done : people.invokeAll(Collections.nCopies(TRIES, guess))) {
                outcomes.merge(done.get().getClass(), 1, Integer::sum);
            }
        }
        int wrong = outcomes.getOrDefault(AccountService.WrongNameOrPassword.class, 0);
        assertThat(wrong).isEqualTo(FREE_TRIES);
        assertThat(outcomes).containsEntry(AccountService.WaitFirst.class, TRIES - wrong);
        assertThat(failedAttempts(login)).isEqualTo(wrong);
        assertThat(accountService.signIn(login, "a password of a test")).isInstanceOf(AccountService.WaitFirst.class);
    }

    @Test
    void theRightPasswordForgivesTheWrongOnesBeforeIt() {
        String login = someone();
        for (int i = 1; i < FREE_TRIES; i++) {
            assertThat(accountService.signIn(login, "a password of nobody"))
                    .isInstanceOf(AccountService.WrongNameOrPassword.class);
            assertThat(failedAttempts(login)).isEqualTo(i);
        }
        assertThat(accountService.signIn(login, "a password of a test")).isInstanceOf(AccountService.Welcome.class);
        assertThat(failedAttempts(login)).isZero();
    }

    /** Each hash takes 19 MiB, so that 48 at a time would need more than the server has. */
    @Test
    void everyHashWaitsForASlot() throws Exception {
        String login = someone();
        String password = "a password of a test";
        assertThat(FullSlots.holdUp(PasswordHasher.SLOTS, () -> accountService.signIn(login, password)))
                .isInstanceOf(AccountService.Welcome.class);
        assertThat(FullSlots.holdUp(PasswordHasher.SLOTS, () -> accountService.signIn("nobody@nowhere", password)))
                .isInstanceOf(AccountService.WrongNameOrPassword.class);
        assertThat(FullSlots.holdUp(PasswordHasher.SLOTS, () -> PasswordHasher.hash(password, new Random(2))))
                .startsWith("$argon2id$");
        assertThat(PasswordHasher.SLOTS.count()).isLessThanOrEqualTo(4);
    }

    /** On a slow machine a try is told that the server is busy; it does not count, and comes again. */
    private AccountService.SignIn guess(String login) {
        try {
            return accountService.signIn(login, "a password of nobody");
        } catch (NoFreeSlotException busy) {
            return guess(login);
        }
    }

    private String someone() {
        SignedInUser who = TestOrganisation.partner(application, "Busy").person(Role.CLERK);
        return accountService.login(who.accountId());
    }

    private long failedAttempts(String login) {
        return TestSessions.inControlTransaction(session -> Sql.of(
                        "SELECT SUM(tries) FROM wrong_try WHERE name_hash = ?",
                        SecretTokens.sha256(AccountService.triesName(login)))
                .number(session));
    }
}
