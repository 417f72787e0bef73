package com.jitrace.app.web.security.address;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.ManualClock;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CodeGuessLimiterTest {
    private static final String HERE = "192.0.2.17";
    private static final String NEIGHBOUR = "192.0.2.200";
    private static final String ELSEWHERE = "198.51.100.1";

    private final ManualClock clock = new ManualClock();
    private final CodeGuessLimiter guesses = new CodeGuessLimiter(clock, new Random(1));

    @Test
    void tenGuessesAreFreeThenEachCostsWorkAndAfterTwoHundredThereIsNoAnswer() {
        guess(9);
        assertThat(guesses.price(HERE)).isEqualTo(CodeGuessLimiter.Price.FREE);
        guess(1);
        assertThat(guesses.price(HERE)).isEqualTo(CodeGuessLimiter.Price.WORK);
        assertThat(guesses.price(NEIGHBOUR)).as("the same part of the net").isEqualTo(CodeGuessLimiter.Price.WORK);
        assertThat(guesses.price(ELSEWHERE)).isEqualTo(CodeGuessLimiter.Price.FREE);
        guess(190);
        assertThat(guesses.price(HERE)).isEqualTo(CodeGuessLimiter.Price.NONE);
        clock.move(Duration.ofMinutes(10));
        assertThat(guesses.price(HERE)).isEqualTo(CodeGuessLimiter.Price.FREE);
    }

    @Test
    void theSameUnknownCodeIsCountedOnceHoweverOftenItsPageIsLoaded() {
        for (int i = 0; i < 30; i++) {
            assertThat(guesses.ask(HERE, "A", "")).isEqualTo(CodeGuessLimiter.Price.FREE);
        }
        guess(9);
        assertThat(guesses.ask(HERE, "A", "")).isEqualTo(CodeGuessLimiter.Price.FREE);
        assertThat(guesses.ask(HERE, "B", "")).isEqualTo(CodeGuessLimiter.Price.WORK);
        assertThat(guesses.ask(HERE, "B", solve(guesses.challenge(HERE)))).isEqualTo(CodeGuessLimiter.Price.FREE);
        assertThat(guesses.ask(ELSEWHERE, "B", "")).isEqualTo(CodeGuessLimiter.Price.FREE);
    }

    @Test
    void aSolutionIsTakenOnceForItsPartOfTheNetWhileItIsYoung() {
        String solution = solve(guesses.challenge(HERE));
        assertThat(guesses.take(ELSEWHERE, solution)).isFalse();
        assertThat(guesses.take(HERE, solution)).isTrue();
        assertThat(guesses.take(HERE, solution)).as("a second time").isFalse();
        String second = solve(guesses.challenge(NEIGHBOUR));
        clock.move(Duration.ofMinutes(20));
        assertThat(guesses.take(HERE, second)).as("too old").isFalse();
    }

    @Test
    void whatIsNoWorkIsNotTaken() {
        String challenge = guesses.challenge(HERE);
        for (String wrong :
                new String[] {"", ".", challenge, challenge + ".", "x.1", challenge + "." + "9".repeat(99)}) {
            assertThat(guesses.take(HERE, wrong)).as(wrong).isFalse();
        }
        long counter = 0;
        while (CodeGuessLimiter.isWork(challenge + "." + counter)) {
            counter++;
        }
        assertThat(guesses.take(HERE, challenge + "." + counter)).isFalse();
    }

    private void guess(int times) {
        for (int i = 0; i < times; i++) {
            guesses.guessed(HERE);
        }
    }

    private static String solve(String challenge) {
        for (long counter = 0; ; counter++) {
            if (CodeGuessLimiter.isWork(challenge + "." + counter)) {
                return challenge + "." + counter;
            }
        }
    }
}
