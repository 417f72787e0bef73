package com.jitrace.app.supply.recalllist;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.goods.adoption.AdoptedBatchQueries;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.hold.StoppedGoodsFinder;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Finds the codes that a brand's tills must not sell. Thousands of tills ask every minute, so the result is kept until the record changes. */
@ApplicationScoped
class RecalledCodeFinder {
    private static final int FILTER_ITEMS_MAX = 1_000_000;

    /** Of expired items and those that rules stop. They change daily, and each till then fetches the filter again. */
    private static final int UNSALEABLE_ITEMS_MAX = 100_000;

    private static final long KEPT_BYTES_MAX = 32L << 20;
    private static final int ENTRY_BYTES_MIN = 4_096;

    /** A recall, hold or mark shows at once, and so does its lifting. Goods that join such a lot or unit show within this time. */
    private static final Duration MOVEMENTS_SHOW_WITHIN = Duration.ofMinutes(1);

    /**
     * @param batches recalled as a whole
     * @param unlisted batches with recalled items that the filter has no room for
     * @param items those in the filter, by batch
     */
    record Snapshot(
            ReadModelCursor cursor,
            StoppedGoodsFinder.InForce stops,
            Map<BatchRef, BitSet> unsaleable,
            long readAt,
            List<String> batches,
            List<String> unlisted,
            Map<BatchRef, BitSet> items,
            RecalledCodeFilter filter) {
        int bytes() {
            return ENTRY_BYTES_MIN
                    + filter.size()
                    + items.values().stream()
                            .mapToInt(some -> some.size() / Byte.SIZE)
                            .sum();
        }
    }

    private final Cache<OrganisationId, Snapshot> kept = Caffeine.newBuilder()
            .maximumWeight(KEPT_BYTES_MAX)
            .weigher((OrganisationId brand, Snapshot snapshot) -> snapshot.bytes())
            .executor(Runnable::run)
            .build();
    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final ItemCodeAccessService itemCodeAccessService;
    private final Clock clock;
    private final AdoptedBatchQueries adoptedBatchQueries;
    private final CodeBatchRepository codeBatchRepository;
    private final StoppedGoodsFinder stoppedGoodsFinder;
    private final UnsaleableStockCache unsaleableStockCache;

    @Inject
    RecalledCodeFinder(
            Databases databases,
            ReadModelQueries readModelQueries,
            ItemCodeAccessService itemCodeAccessService,
            Clock clock,
            AdoptedBatchQueries adoptedBatchQueries,
            CodeBatchRepository codeBatchRepository,
            StoppedGoodsFinder stoppedGoodsFinder,
            UnsaleableStockCache unsaleableStockCache) {
        this.unsaleableStockCache = unsaleableStockCache;
        this.stoppedGoodsFinder = stoppedGoodsFinder;
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.itemCodeAccessService = itemCodeAccessService;
        this.clock = clock;
        this.adoptedBatchQueries = adoptedBatchQueries;
        this.codeBatchRepository = codeBatchRepository;
    }

    Snapshot of(OrganisationId brand) {
        ReadModelCursor now = databases.readOnly(brand, readModelQueries::cursor);
        StoppedGoodsFinder.InForce stops = databases.readOnly(brand, stoppedGoodsFinder::inForce);
        Map<BatchRef, BitSet> unsaleable = unsaleableStockCache.of(brand);
        return kept.asMap()
                .compute(
                        brand,
                        (key, old) -> old != null
                                        && old.stops().equals(stops)
                                        && old.unsaleable().equals(unsaleable)
                                        && isCurrent(old, now)
                                ? old
                                : databases.inTransaction(
                                        brand, () -> read(brand, unsaleable, Optional.ofNullable(old))));
    }

    private boolean isCurrent(Snapshot old, ReadModelCursor now) {
        return old.cursor().height() == now.height()
                || (old.cursor().rightsHeight() == now.rightsHeight()
                        && clock.millis() - old.readAt() < MOVEMENTS_SHOW_WITHIN.toMillis());
    }

    private Snapshot read(OrganisationId brand, Map<BatchRef, BitSet> unsaleable, Optional<Snapshot> old) {
        ReadModelCursor cursor = readModelQueries.cursor();
        Map<BatchRef, Long> sizes = codeBatchRepository.countsByRef();
        StoppedGoodsFinder.InForce stops = stoppedGoodsFinder.inForce();
        ItemSet stopped = stoppedGoodsFinder.all(sizes.keySet(), stops);
        Listing listing = new Listing(sizes, adoptedBatchQueries.batches());
        // recalls come first, so that old stock cannot take their room
        int room = listing.add(stopped, FILTER_ITEMS_MAX);
        listing.add(ItemSet.of(unsaleable), Math.min(room, UNSALEABLE_ITEMS_MAX));
        RecalledCodeFilter filter = old.filter(before -> before.items().equals(listing.items))
                .map(Snapshot::filter)
                .orElseGet(() -> filter(brand, listing.items));
        return new Snapshot(
                cursor,
                stops,
                unsaleable,
                clock.millis(),
                List.copyOf(listing.batches),
                List.copyOf(listing.unlisted),
                listing.items,
                filter);
    }

    /** Divides the stopped items of a brand's own batches among the parts of its list. */
    private static final class Listing {
        private final Map<BatchRef, Long> sizes;
        private final Set<BatchRef> adopted;
        private final Set<String> batches = new TreeSet<>();
        private final Set<String> unlisted = new TreeSet<>();
        private final Map<BatchRef, BitSet> items = new TreeMap<>();

        Listing(Map<BatchRef, Long> sizes, Set<BatchRef> adopted) {
            this.sizes = sizes;
            this.adopted = adopted;
        }

        /** Returns how many of these places in the filter are left. */
        int add(ItemSet stopped, int places) {
            int room = places;
            for (BatchRef ref : new TreeSet<>(stopped.refs())) {
                if (!sizes.containsKey(ref) || batches.contains(ref.value())) {
                    continue;
                }
                BitSet listed = items.getOrDefault(ref, new BitSet());
                BitSet all = stopped.indices(ref);
                all.or(listed);
                // a serial does not begin with its batch, so it is listed beside its code
                int needed = (all.cardinality() - listed.cardinality()) * (adopted.contains(ref) ? 2 : 1);
                if (!adopted.contains(ref) && all.cardinality() == sizes.getOrDefault(ref, 0L)) {
                    batches.add(ref.value());
                    unlisted.remove(ref.value());
                    items.remove(ref);
                } else if (needed > room) {
                    unlisted.add(ref.value());
                } else {
                    items.put(ref, all);
                    room -= needed;
                }
            }
            return room;
        }
    }

    private RecalledCodeFilter filter(OrganisationId brand, Map<BatchRef, BitSet> items) {
        LongStream.Builder hashes = LongStream.builder();
        items.forEach((ref, indexes) -> {
            ItemCodeAccessService.RevealedCodes codes =
                    itemCodeAccessService.openOwn(brand, CodePurpose.RECALL_FILTER, ref, indexes.cardinality());
            indexes.stream().forEach(index -> {
                hashes.add(RecalledCodeFilter.hash(codes.code(index)));
                codes.serial(index).ifPresent(serial -> hashes.add(RecalledCodeFilter.hash(serial.name())));
            });
        });
        return new RecalledCodeFilter(hashes.build().toArray());
    }
}
