package com.jitrace.app.web.security.address;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Clock;
import java.time.Duration;

/** An amount that each /24 or /48 may use in a period. One customer of a provider can have a whole /48. */
final class NetworkRateAllowance {
    private static final long NETWORKS_MAX = 50_000;
    private static final int PREFIX_DIGITS_MAX = 12;

    private record Use(long amount, long until) {}

    private final Clock clock;
    private final long amountMax;
    private final Duration period;
    private final Cache<String, Use> uses;

    NetworkRateAllowance(Clock clock, long amountMax, Duration period) {
        this.clock = clock;
        this.amountMax = amountMax;
        this.period = period;
        this.uses = Caffeine.newBuilder()
                .expireAfterWrite(period)
                .maximumSize(NETWORKS_MAX)
                .build();
    }

    /** Counts the amount and returns 0, or returns the seconds until the next period when the allowance is used up. */
    synchronized long take(String address, long amount) {
        long wait = waitSeconds(address);
        if (wait == 0) {
            Use use = current(address);
            uses.put(network(address), new Use(use.amount() + amount, use.until()));
        }
        return wait;
    }

    long waitSeconds(String address) {
        Use use = current(address);
        return use.amount() < amountMax ? 0 : Math.max(1, Math.ceilDiv(use.until() - clock.millis(), 1000));
    }

    private Use current(String address) {
        Use known = uses.getIfPresent(network(address));
        return known != null && clock.millis() < known.until() ? known : new Use(0, clock.millis() + period.toMillis());
    }

    private static String network(String address) {
        String prefix = IpAddressBackoff.prefix(address);
        return prefix.substring(0, Math.min(prefix.length(), PREFIX_DIGITS_MAX));
    }
}
