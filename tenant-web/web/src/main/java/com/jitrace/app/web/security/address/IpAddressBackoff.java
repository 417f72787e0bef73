package com.jitrace.app.web.security.address;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Slows down clients with many attempts from one address prefix (/24 or /64), whatever names they use. After some free attempts in a quarter of an
 * hour, the next one needs a delay that doubles up to a minute. No client is locked out permanently.
 */
public final class IpAddressBackoff {
    private static final Duration REMEMBERED = Duration.ofMinutes(15);
    private static final long PREFIXES_MAX = 50_000;
    private static final long DELAY_SECONDS_MAX = 60;
    private static final int IPV4_PREFIX_BYTES = 3;
    private static final int IPV6_PREFIX_BYTES = 8;

    /** All the /64 of one /48 together get the free attempts of this many. */
    private static final int SHARES_OF_A_SITE = 10;

    private record Tries(int count, long lastAt) {}

    private final Clock clock;
    private final int free;
    private final NetworkRateAllowance ofSite;
    private final Cache<String, Tries> tries = Caffeine.newBuilder()
            .expireAfterWrite(REMEMBERED)
            .maximumSize(PREFIXES_MAX)
            .build();

    /** @param free number of attempts without a delay */
    IpAddressBackoff(Clock clock, int free) {
        this.clock = clock;
        this.free = free;
        this.ofSite = new NetworkRateAllowance(clock, (long) free * SHARES_OF_A_SITE, REMEMBERED);
    }

    /** Seconds until the next attempt from this address is allowed; 0 when it is allowed now. */
    public long waitSeconds(String address) {
        return Math.max(ofSite.waitSeconds(address), delaySeconds(address));
    }

    private long delaySeconds(String address) {
        Tries known = tries.getIfPresent(prefix(address));
        if (known == null || known.count() < free) {
            return 0;
        }
        long delay = Math.min(DELAY_SECONDS_MAX, 1L << Math.min(known.count() - free, 10)) * 1000;
        return Math.max(0, known.lastAt() + delay - clock.millis() + 999) / 1000;
    }

    public void tried(String address) {
        if (address.contains(":")) {
            ofSite.take(address, 1);
        }
        tries.asMap()
                .merge(
                        prefix(address),
                        new Tries(1, clock.millis()),
                        (known, one) -> new Tries(known.count() + 1, one.lastAt()));
    }

    static String prefix(String address) {
        try {
            InetAddress read = InetAddress.getByName(address);
            byte[] bytes = read.getAddress();
            int kept = read instanceof Inet6Address ? IPV6_PREFIX_BYTES : IPV4_PREFIX_BYTES;
            return HexFormat.of().formatHex(Arrays.copyOf(bytes, kept));
        } catch (UnknownHostException unreadable) {
            return address;
        }
    }
}
