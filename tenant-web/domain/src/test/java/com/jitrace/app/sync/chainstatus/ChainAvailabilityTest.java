package com.jitrace.app.sync.chainstatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainStandstill;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChainAvailabilityTest {
    private static final ChainStandstill TWO_OF_FOUR = new ChainStandstill.TooFewHeard(2, 4, 3);

    private long now = 1_000_000;
    private Optional<ChainStandstill> standstill = Optional.empty();
    private int asked;

    private final ChainAvailability chainAvailability = new ChainAvailability(chain(), new Clock() {
        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(now);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    });

    private ChainGateway chain() {
        return (ChainGateway) Proxy.newProxyInstance(
                ChainAvailabilityTest.class.getClassLoader(),
                new Class<?>[] {ChainGateway.class},
                (proxy, called, arguments) -> {
                    if (!called.getName().equals("standstill")) {
                        throw new UnsupportedOperationException(called.getName());
                    }
                    asked++;
                    return standstill;
                });
    }

    @Test
    void nothingNewComesInWhileTheNetworkStandsStillAndTheReasonIsSaid() {
        chainAvailability.mustBeOpen();
        standstill = Optional.of(TWO_OF_FOUR);
        now += ChainAvailability.LOOK_MILLIS;
        assertThatThrownBy(chainAvailability::mustBeOpen)
                .isInstanceOfSatisfying(
                        ChainUnavailableException.class,
                        still -> assertThat(still.why()).isEqualTo(TWO_OF_FOUR))
                .hasMessage("2 of 4 validators can be reached, 3 are needed");
        standstill = Optional.empty();
        chainAvailability.mustBeOpen();
    }

    @Test
    void theNodeIsAskedSeldomHoweverOftenPagesAsk() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(chainAvailability.standstill()).isEmpty();
        }
        assertThat(asked).isEqualTo(1);
        now += ChainAvailability.LOOK_MILLIS - 1;
        chainAvailability.mustBeOpen();
        assertThat(asked).isEqualTo(1);
        now += 1;
        chainAvailability.mustBeOpen();
        assertThat(asked).isEqualTo(2);
    }
}
