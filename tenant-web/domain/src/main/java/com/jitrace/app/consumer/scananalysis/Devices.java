package com.jitrace.app.consumer.scananalysis;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Distinguishes checks from repeated page loads. A device is identified by a keyed hash of its address prefix (/24 or /64), user agent and item. The
 * random key stays in memory and is destroyed with all its hashes at the end of the day (UTC). When the memory limit is reached, some hashes are
 * dropped early and their devices may be counted again.
 */
final class Devices {
    /** Most checks from one address prefix that count for an item within an hour, so that one visitor cannot make a code look copied. */
    static final int CHECKS_PER_PREFIX_MAX = 4;

    private static final Duration SAME_CHECK = Duration.ofHours(1);
    private static final long HASHES_MAX = 200_000;
    private static final int KEY_BYTES = 32;
    private static final int IPV4_PREFIX_BYTES = 3;
    private static final int IPV6_PREFIX_BYTES = 8;

    /** The change that a visit makes to an item's counts. */
    sealed interface Addition {}

    /** One more check. */
    record Check(String region) implements Addition {}

    /** A check was counted without a region, which is now known. */
    record Placed(String region) implements Addition {}

    private record Prefix(int checks, String region) {}

    private final Clock clock;
    private final RandomGenerator random;
    private final Cache<String, String> devices;
    private final Cache<String, Prefix> prefixes;
    private final byte[] key = new byte[KEY_BYTES];
    private long keyDay = -1;

    Devices(Clock clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
        this.devices = cache(clock);
        this.prefixes = cache(clock);
    }

    private static <V> Cache<String, V> cache(Clock clock) {
        return Caffeine.newBuilder()
                .ticker(() -> Duration.ofMillis(clock.millis()).toNanos())
                .expireAfterWrite(SAME_CHECK)
                .maximumSize(HASHES_MAX)
                .build();
    }

    /**
     * The change for this visit; empty when the same device checked the item within the last hour, or when its address prefix reached the limit.
     *
     * @param region ISO 3166-2, or ""
     */
    synchronized Optional<Addition> visit(String item, Visit visit, String region) {
        renewKey();
        String net = prefix(visit.address());
        String prefix = hash(net + "\n" + item);
        String device = hash(net + "\n" + visit.userAgent() + "\n" + item);
        Prefix known = Optional.ofNullable(prefixes.getIfPresent(prefix)).orElse(new Prefix(0, ""));
        boolean plausible = known.region().isEmpty() || known.region().equals(region);
        String counted = plausible ? region : "";
        Optional<String> before = Optional.ofNullable(devices.getIfPresent(device));
        if (before.isEmpty() && known.checks() < CHECKS_PER_PREFIX_MAX) {
            devices.put(device, counted);
            prefixes.put(prefix, new Prefix(known.checks() + 1, known.region().isEmpty() ? counted : known.region()));
            return Optional.of(new Check(counted));
        }
        if (before.isPresent() && before.get().isEmpty() && !counted.isEmpty()) {
            devices.put(device, counted);
            prefixes.put(prefix, new Prefix(known.checks(), counted));
            return Optional.of(new Placed(counted));
        }
        return Optional.empty();
    }

    private void renewKey() {
        long day = Duration.ofMillis(clock.millis()).toDays();
        if (day != keyDay) {
            random.nextBytes(key);
            devices.invalidateAll();
            prefixes.invalidateAll();
            keyDay = day;
        }
    }

    private String hash(String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)), 0, 16);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String prefix(String address) {
        try {
            InetAddress read = InetAddress.getByName(address);
            int kept = read instanceof Inet6Address ? IPV6_PREFIX_BYTES : IPV4_PREFIX_BYTES;
            return HexFormat.of().formatHex(Arrays.copyOf(read.getAddress(), kept));
        } catch (UnknownHostException unreadable) {
            return "";
        }
    }
}
