package com.jitrace.app.supply.recalllist;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.hold.StoppedGoodsFinder;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps a brand's items that have expired, or that a pack or an own rule stops. No change of the record tells when these are different, so they are
 * found anew by the clock. One request does that, and the others get the old items meanwhile.
 */
@ApplicationScoped
class UnsaleableStockCache {
    private static final Duration AGE_MAX = Duration.ofMinutes(1);

    /** A result is kept at least so many times as long as it took to find, so that no brand keeps the server busy. */
    private static final int KEPT_PER_WORK = 20;

    private static final long KEPT_BYTES_MAX = 32L << 20;
    private static final int ENTRY_BYTES_MIN = 1_024;

    private record Kept(Map<BatchRef, BitSet> items, long dueAt, AtomicBoolean inRenewal) {
        int bytes() {
            return ENTRY_BYTES_MIN
                    + items.values().stream()
                            .mapToInt(some -> some.size() / Byte.SIZE)
                            .sum();
        }
    }

    private final Cache<OrganisationId, Kept> kept = Caffeine.newBuilder()
            .maximumWeight(KEPT_BYTES_MAX)
            .weigher((OrganisationId brand, Kept one) -> one.bytes())
            .executor(Runnable::run)
            .build();

    private final Databases databases;
    private final Clock clock;
    private final StoppedGoodsFinder stoppedGoodsFinder;
    private final PackStoppedItemFinder packStoppedItemFinder;

    @Inject
    UnsaleableStockCache(
            Databases databases,
            Clock clock,
            StoppedGoodsFinder stoppedGoodsFinder,
            PackStoppedItemFinder packStoppedItemFinder) {
        this.databases = databases;
        this.clock = clock;
        this.stoppedGoodsFinder = stoppedGoodsFinder;
        this.packStoppedItemFinder = packStoppedItemFinder;
    }

    /** By batch; nobody may change it. Call it outside transactions. */
    Map<BatchRef, BitSet> of(OrganisationId brand) {
        Kept old = kept.get(brand, this::find);
        if (clock.millis() < old.dueAt() || !old.inRenewal().compareAndSet(false, true)) {
            return old.items();
        }
        try {
            Kept renewed = find(brand);
            kept.put(brand, renewed);
            return renewed.items();
        } finally {
            old.inRenewal().set(false);
        }
    }

    private Kept find(OrganisationId brand) {
        Instant begun = clock.instant();
        Map<BatchRef, BitSet> items = new TreeMap<>(databases.readOnly(brand, () -> stoppedGoodsFinder.expired(begun)));
        packStoppedItemFinder
                .of(brand, begun)
                .forEach((ref, some) ->
                        items.computeIfAbsent(ref, first -> new BitSet()).or(some));
        long took = clock.millis() - begun.toEpochMilli();
        return new Kept(
                items, begun.toEpochMilli() + Math.max(AGE_MAX.toMillis(), KEPT_PER_WORK * took), new AtomicBoolean());
    }
}
