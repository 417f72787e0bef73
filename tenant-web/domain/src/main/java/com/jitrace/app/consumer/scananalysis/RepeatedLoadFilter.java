package com.jitrace.app.consumer.scananalysis;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Tells checks from repeated page loads: a check is one device on one day (UTC). A device is a keyed hash of its address prefix (/24 or /48), user
 * agent and item. The random key stays in memory and is destroyed with all its hashes when the day ends. When the memory limit is reached, some
 * hashes are dropped early and their devices may be counted again.
 */
final class RepeatedLoadFilter {
    /** Most checks from one address prefix that count for an item on one day, so that one visitor cannot make a code look copied. */
    static final int CHECKS_PER_PREFIX_MAX = 2;

    /** A province may become a city, and that city be corrected. */
    private static final int CORRECTIONS_MAX = 2;

    /** Pairs of item and prefix. */
    private static final long PREFIXES_MAX = 300_000;

    private static final int KEY_BYTES = 32;

    private record Device(long hash, String area, boolean located, int corrections) {
        static Device at(long hash, CheckLocation location, int corrections) {
            return new Device(hash, location.area().intern(), location.located(), corrections);
        }
    }

    /** The counted devices of one prefix for one item. They can name only one region. */
    private record Prefix(List<Device> devices) {
        static final Prefix UNSEEN = new Prefix(List.of());

        Prefix with(Device device) {
            return new Prefix(
                    Stream.concat(besides(device.hash()), Stream.of(device)).toList());
        }

        boolean allows(long device, String region) {
            return besides(device)
                    .allMatch(other -> other.area().isEmpty()
                            || AreaHierarchy.region(other.area()).equals(region));
        }

        private Stream<Device> besides(long device) {
            return devices.stream().filter(other -> other.hash() != device);
        }
    }

    private final RandomGenerator random;
    private final Cache<Long, Prefix> prefixes = Caffeine.newBuilder()
            .maximumSize(PREFIXES_MAX)
            .executor(Runnable::run)
            .build();
    private Mac mac;
    private long keyDay = Long.MIN_VALUE;

    RepeatedLoadFilter(RandomGenerator random) {
        this.random = random;
        this.mac = withNewKey(random);
    }

    /**
     * What this visit adds; empty when the device has checked the item on this day, or when its address prefix has reached the limit.
     *
     * @param epochDay days since 1970, UTC
     */
    synchronized Optional<CheckCountIncrement> visit(
            long epochDay, String item, CheckVisitorData visit, CheckLocation location) {
        if (epochDay > keyDay) {
            mac = withNewKey(random);
            prefixes.invalidateAll();
            keyDay = epochDay;
        }
        String net = visit.source().network() + "\n" + item;
        long key = hash(net);
        long device = hash(net + "\n" + visit.userAgent());
        Prefix known = Objects.requireNonNullElse(prefixes.getIfPresent(key), Prefix.UNSEEN);
        CheckLocation counted = known.allows(device, location.region()) ? location : CheckLocation.NONE;
        Optional<Device> before =
                known.devices().stream().filter(one -> one.hash() == device).findFirst();
        Optional<CheckCountIncrement> addition = before.isPresent()
                ? change(before.get(), counted)
                : Optional.<CheckCountIncrement>of(new CheckCountIncrement.Reader(regionOf(counted)))
                        .filter(any -> known.devices().size() < CHECKS_PER_PREFIX_MAX);
        int corrections = before.filter(one -> !one.area().isEmpty())
                .map(one -> one.corrections() + 1)
                .orElse(0);
        addition.ifPresent(any -> prefixes.put(key, known.with(Device.at(device, counted, corrections))));
        return addition;
    }

    private static Optional<CheckCountIncrement> change(Device before, CheckLocation now) {
        if (now.isEmpty() || now.area().equals(before.area()) || before.corrections() == CORRECTIONS_MAX) {
            return Optional.empty();
        }
        return Optional.of(
                before.area().isEmpty()
                        ? new CheckCountIncrement.Placed(regionOf(now))
                        : new CheckCountIncrement.Corrected(
                                regionOf(now), new CheckLocation(before.area(), List.of(), before.located())));
    }

    static String regionOf(CheckLocation location) {
        return AreaHierarchy.fromChain(location.region());
    }

    private static Mac withNewKey(RandomGenerator random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private long hash(String text) {
        return ByteBuffer.wrap(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }
}
