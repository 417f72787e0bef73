package com.jitrace.app.consumer.scananalysis;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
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
final class Devices {
    /** Most checks from one address prefix that count for an item on one day, so that one visitor cannot make a code look copied. */
    static final int CHECKS_PER_PREFIX_MAX = 2;

    /** Pairs of item and prefix; each takes about 170 bytes. */
    private static final long PREFIXES_MAX = 300_000;

    private static final int KEY_BYTES = 32;

    private record Device(long hash, boolean placed) {}

    /** The counted devices of one prefix for one item, and the only region that they can name. */
    private record Prefix(List<Device> devices, String region) {
        static final Prefix UNSEEN = new Prefix(List.of(), "");

        Prefix with(long device, String counted) {
            return new Prefix(
                    Stream.concat(
                                    devices.stream().filter(other -> other.hash() != device),
                                    Stream.of(new Device(device, !counted.isEmpty())))
                            .toList(),
                    region.isEmpty() ? counted : region);
        }
    }

    private final RandomGenerator random;
    private final Cache<Long, Prefix> prefixes = Caffeine.newBuilder()
            .maximumSize(PREFIXES_MAX)
            .executor(Runnable::run)
            .build();
    private Mac mac;
    private long keyDay = Long.MIN_VALUE;

    Devices(RandomGenerator random) {
        this.random = random;
        this.mac = withNewKey(random);
    }

    /**
     * What this visit adds; empty when the device has checked the item on this day, or when its address prefix has reached the limit.
     *
     * @param epochDay days since 1970, UTC
     * @param region ISO 3166-2, or ""
     */
    synchronized Optional<Addition> visit(long epochDay, String item, Visit visit, String region) {
        if (epochDay > keyDay) {
            mac = withNewKey(random);
            prefixes.invalidateAll();
            keyDay = epochDay;
        }
        String net = visit.source().network() + "\n" + item;
        long key = hash(net);
        long device = hash(net + "\n" + visit.userAgent());
        Prefix known = Objects.requireNonNullElse(prefixes.getIfPresent(key), Prefix.UNSEEN);
        String counted = known.region().isEmpty() || known.region().equals(region) ? region : "";
        Optional<Device> before =
                known.devices().stream().filter(one -> one.hash() == device).findFirst();
        boolean isNew = before.isEmpty() && known.devices().size() < CHECKS_PER_PREFIX_MAX;
        boolean isPlaced = before.filter(one -> !one.placed()).isPresent() && !counted.isEmpty();
        if (!isNew && !isPlaced) {
            return Optional.empty();
        }
        prefixes.put(key, known.with(device, counted));
        return Optional.of(isNew ? new Addition.Reader(counted) : new Addition.Placed(counted));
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
