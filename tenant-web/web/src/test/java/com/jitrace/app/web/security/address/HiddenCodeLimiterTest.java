package com.jitrace.app.web.security.address;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.ManualClock;
import java.time.Duration;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HiddenCodeLimiterTest {
    private static final String GUESSER = "192.0.2.1";
    private static final String NEIGHBOUR = "192.0.2.2";
    private static final String ITEM = "7F3KQ/1";

    private final ManualClock clock = new ManualClock();
    private final CodeGuessLimiter work = new CodeGuessLimiter(clock, new Random(1));
    private final HiddenCodeLimiter limiter = new HiddenCodeLimiter(clock, work);

    @Test
    void tenWrongCodesDelayTheirClientForAMinuteAndNobodyElse() {
        IntStream.range(0, 10).forEach(i -> limiter.wrong(GUESSER, ITEM));
        assertThat(limiter.ask(GUESSER, ITEM, "")).isEqualTo(CodeGuessLimiter.Price.NONE);
        assertThat(limiter.ask(NEIGHBOUR, ITEM, "")).isEqualTo(CodeGuessLimiter.Price.FREE);
        clock.move(Duration.ofMinutes(1));
        assertThat(limiter.ask(GUESSER, ITEM, "")).isEqualTo(CodeGuessLimiter.Price.FREE);
    }

    @Test
    void aNetworkWithManyWrongCodesWorksForEachAttempt() {
        IntStream.range(0, 20).forEach(i -> limiter.wrong(GUESSER, "7F3KQ/" + i));
        String challenge = work.challenge(NEIGHBOUR);
        String solution = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> challenge + "." + i)
                .filter(CodeGuessLimiter::isWork)
                .findFirst()
                .orElseThrow();
        assertThat(limiter.ask(NEIGHBOUR, ITEM, solution)).isEqualTo(CodeGuessLimiter.Price.FREE);
        assertThat(limiter.ask(NEIGHBOUR, ITEM, solution)).isEqualTo(CodeGuessLimiter.Price.WORK);
        assertThat(limiter.ask("198.51.100.1", ITEM, "")).isEqualTo(CodeGuessLimiter.Price.FREE);
    }
}
