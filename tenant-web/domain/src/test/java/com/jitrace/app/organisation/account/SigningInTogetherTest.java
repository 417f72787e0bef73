package com.jitrace.app.organisation.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.limit.Busy;
import com.jitrace.app.organisation.credential.Passwords;
import com.jitrace.app.organisation.credential.Secrets;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.FullSlots;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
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
    private final Accounts accounts = application.the(Accounts.class);

    @Test
    void eachWrongTryCountsAndTheLaterOnesMustWait() throws Exception {
        String login = someone();
        Callable<Accounts.SignIn> guess = () -> guess(login);
        Map<Class<?>, Integer> outcomes = new HashMap<>();
        try (ExecutorService people = Executors.newFixedThreadPool(TRIES)) {
            for (Future<Accounts.SignIn> done : people.invokeAll(Collections.nCopies(TRIES, guess))) {
                outcomes.merge(done.get().getClass(), 1, Integer::sum);
            }
        }
        int wrong = outcomes.getOrDefault(Accounts.WrongNameOrPassword.class, 0);
        assertThat(wrong).isEqualTo(FREE_TRIES);
        assertThat(outcomes).containsEntry(Accounts.WaitFirst.class, TRIES - wrong);
        assertThat(failedAttempts(login)).isEqualTo(wrong);
        assertThat(accounts.signIn(login, "a password of a test")).isInstanceOf(Accounts.WaitFirst.class);
    }

    @Test
    void theRightPasswordForgivesTheWrongOnesBeforeIt() {
        String login = someone();
        for (int i = 1; i < FREE_TRIES; i++) {
            assertThat(accounts.signIn(login, "a password of nobody")).isInstanceOf(Accounts.WrongNameOrPassword.class);
            assertThat(failedAttempts(login)).isEqualTo(i);
        }
        assertThat(accounts.signIn(login, "a password of a test")).isInstanceOf(Accounts.Welcome.class);
        assertThat(failedAttempts(login)).isZero();
    }

    /** Each hash takes 19 MiB, so that 48 at a time would need more than the server has. */
    @Test
    void everyHashWaitsForASlot() throws Exception {
        String login = someone();
        String password = "a password of a test";
        assertThat(FullSlots.holdUp(Passwords.SLOTS, () -> accounts.signIn(login, password)))
                .isInstanceOf(Accounts.Welcome.class);
        assertThat(FullSlots.holdUp(Passwords.SLOTS, () -> accounts.signIn("nobody@nowhere", password)))
                .isInstanceOf(Accounts.WrongNameOrPassword.class);
        assertThat(FullSlots.holdUp(Passwords.SLOTS, () -> Passwords.hash(password, new Random(2))))
                .startsWith("$argon2id$");
        assertThat(Passwords.SLOTS.count()).isLessThanOrEqualTo(4);
    }

    /** On a slow machine a try is told that the server is busy; it does not count, and comes again. */
    private Accounts.SignIn guess(String login) {
        try {
            return accounts.signIn(login, "a password of nobody");
        } catch (Busy busy) {
            return guess(login);
        }
    }

    private String someone() {
        SignedIn who = TestOrganisation.partner(application, "Busy").person(Role.CLERK);
        return accounts.login(who.accountId());
    }

    private long failedAttempts(String login) {
        return application
                .the(Databases.class)
                .control(session -> Sql.of(
                                "SELECT SUM(tries) FROM wrong_try WHERE name_hash = ?",
                                Secrets.sha256(Accounts.triesName(login)))
                        .number(session));
    }
}
