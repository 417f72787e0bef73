package com.jitrace.app.web.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.sync.chainstatus.ChainUnavailableException;
import com.jitrace.chain.gateway.ChainStandstill;
import jakarta.servlet.ServletException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Test;

class ExceptionResponsesTest {
    @Test
    void aStandstillIs503WithItsReasonAndWhenToTryAgainHoweverDeepItLies() {
        ChainUnavailableException still = new ChainUnavailableException(new ChainStandstill.TooFewHeard(2, 4, 3));
        HttpRefusal refusal = ExceptionResponses.explain(new ServletException(new IllegalStateException(still)), true);
        assertThat(refusal.problem().status()).isEqualTo(503);
        assertThat(refusal.problem().code()).isEqualTo("STANDSTILL");
        assertThat(refusal.problem().detail())
                .isEqualTo(
                        "Nothing was recorded: 2 of 4 validators can be reached, 3 are needed. What was accepted before"
                                + " waits and is kept; reading goes on. Try again later.");
        assertThat(refusal.headers()).containsEntry("Retry-After", "5");
    }

    @Test
    void aBusyServerIs503AndSaysWhenToTryAgain() {
        MemoryWorkSlots slots = new MemoryWorkSlots("tests", 1, 0);
        NoFreeSlotException busy =
                slots.work(() -> catchThrowableOfType(NoFreeSlotException.class, () -> slots.work(() -> "never")));
        HttpRefusal refusal = ExceptionResponses.explain(new ServletException(busy), false);
        assertThat(refusal.problem().status()).isEqualTo(503);
        assertThat(refusal.problem().code()).isEqualTo("BUSY");
        assertThat(refusal.problem().detail()).endsWith("Try again in 5 seconds.");
        assertThat(refusal.headers()).containsEntry("Retry-After", "5");
    }

    @Test
    void whoSavesTheSameThingSecondReadsThatSomebodyWasFaster() {
        HttpRefusal refusal = ExceptionResponses.explain(new ServletException(violation(1062, "23000")), true);
        assertThat(refusal.problem().status()).isEqualTo(409);
        assertThat(refusal.problem().code()).isEqualTo("SAVED_MEANWHILE");
    }

    @Test
    void anyOtherBrokenConstraintOfTheDatabaseIsOurFault() {
        HttpRefusal refusal = ExceptionResponses.explain(violation(1452, "23000"), true);
        assertThat(refusal.problem().status()).isEqualTo(500);
        assertThat(refusal.problem().code()).isEqualTo("BROKEN");
    }

    private static ConstraintViolationException violation(int code, String state) {
        return new ConstraintViolationException(
                "could not execute statement", new SQLIntegrityConstraintViolationException("…", state, code), "key");
    }

    @Test
    void aTransactionThatAlwaysLosesIsABusyServerToo() {
        SQLException deadlock = new SQLException("Deadlock found", "40001", 1213);
        assertThat(ExceptionResponses.explain(new IllegalStateException(deadlock), true)
                        .problem()
                        .code())
                .isEqualTo("BUSY");
    }

    @Test
    void aDatabaseThatIsAwayIs503() {
        HttpRefusal refusal =
                ExceptionResponses.explain(new IllegalStateException(new SQLException("link failure", "08S01")), true);
        assertThat(refusal.problem().status()).isEqualTo(503);
        assertThat(refusal.problem().code()).isEqualTo("DATABASE");
        assertThat(refusal.headers()).containsEntry("Retry-After", "5");
    }
}
