package com.jitrace.app.web.security.address;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.ManualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class IpAddressBackoffTest {
    private final ManualClock clock = new ManualClock();
    private final IpAddressBackoff delay = new IpAddressBackoff(clock, 3);

    @Test
    void triesBeyondTheFreeOnesWaitLongerAndLongerButNeverForEver() {
        for (int i = 0; i < 3; i++) {
            assertThat(delay.waitSeconds("198.51.100.7")).isZero();
            delay.tried("198.51.100.7");
        }
        assertThat(delay.waitSeconds("198.51.100.7")).isEqualTo(1);
        delay.tried("198.51.100.7");
        assertThat(delay.waitSeconds("198.51.100.7")).isEqualTo(2);
        for (int i = 0; i < 40; i++) {
            delay.tried("198.51.100.7");
        }
        assertThat(delay.waitSeconds("198.51.100.7")).isEqualTo(60);
        clock.move(Duration.ofSeconds(60));
        assertThat(delay.waitSeconds("198.51.100.7")).isZero();
    }

    @Test
    void neighboursInOneNetWaitTogetherAndOthersDoNot() {
        for (int i = 0; i < 5; i++) {
            delay.tried("198.51.100." + i);
            delay.tried("2001:db8:1:2::" + i);
        }
        assertThat(delay.waitSeconds("198.51.100.200")).isPositive();
        assertThat(delay.waitSeconds("198.51.101.7")).isZero();
        assertThat(delay.waitSeconds("2001:db8:1:2:ffff::1")).isPositive();
        assertThat(delay.waitSeconds("2001:db8:1:3::1")).isZero();
    }
}
