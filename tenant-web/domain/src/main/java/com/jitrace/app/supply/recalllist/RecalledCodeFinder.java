package com.jitrace.app.supply.recalllist;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.goods.adoption.AdoptedBatchQueries;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.hold.StoppedGoodsFinder;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecalledItemQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Finds the codes that a brand's tills must not sell: recalled, held, lost and stolen ones. Thousands of tills ask every minute, so the result is kept until the record changes. */
@ApplicationScoped
class RecalledCodeFinder {
    private static final int FILTER_ITEMS_MAX = 1_000_000;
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
            long readAt,
            List<String> batches,
            List<String> unlisted,
            Map<String, BitSet> items,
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
    private final RecalledItemQueries recalledItemQueries;
    private final StoppedGoodsFinder stoppedGoodsFinder;

    @Inject
    RecalledCodeFinder(
            Databases databases,
            ReadModelQueries readModelQueries,
            ItemCodeAccessService itemCodeAccessService,
            Clock clock,
            AdoptedBatchQueries adoptedBatchQueries,
            CodeBatchRepository codeBatchRepository,
            RecalledItemQueries recalledItemQueries,
            StoppedGoodsFinder stoppedGoodsFinder) {
        this.stoppedGoodsFinder = stoppedGoodsFinder;
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.itemCodeAccessService = itemCodeAccessService;
        this.clock = clock;
        this.adoptedBatchQueries = adoptedBatchQueries;
        this.codeBatchRepository = codeBatchRepository;
        this.recalledItemQueries = recalledItemQueries;
    }

    Snapshot of(OrganisationId brand) {
        ReadModelCursor now = databases.readOnly(brand, readModelQueries::cursor);
        StoppedGoodsFinder.InForce stops = databases.readOnly(brand, stoppedGoodsFinder::inForce);
        return kept.asMap()
                .compute(
                        brand,
                        (key, old) -> old != null && old.stops().equals(stops) && isCurrent(old, now)
                                ? old
                                : databases.inTransaction(brand, () -> read(brand, Optional.ofNullable(old))));
    }

    private boolean isCurrent(Snapshot old, ReadModelCursor now) {
        return old.cursor().height() == now.height()
                || (old.cursor().rightsHeight() == now.rightsHeight()
                        && clock.millis() - old.readAt() < MOVEMENTS_SHOW_WITHIN.toMillis());
    }

    private Snapshot read(OrganisationId brand, Optional<Snapshot> old) {
        ReadModelCursor cursor = readModelQueries.cursor();
        Map<String, Long> sizes = codeBatchRepository.countsByRef();
        List<String> batches = new ArrayList<>();
        List<String> unlisted = new ArrayList<>();
        Map<String, BitSet> items = new TreeMap<>();
        Set<String> adopted = adoptedBatchQueries.batches();
        int room = FILTER_ITEMS_MAX;
        StoppedGoodsFinder.InForce stops = stoppedGoodsFinder.inForce();
        for (Map.Entry<String, BitSet> batch : unsaleable(sizes.keySet(), stops).entrySet()) {
            // a serial does not begin with its batch, so it is listed beside its code
            int count = batch.getValue().cardinality() * (adopted.contains(batch.getKey()) ? 2 : 1);
            if (!adopted.contains(batch.getKey()) && count == sizes.getOrDefault(batch.getKey(), 0L)) {
                batches.add(batch.getKey());
            } else if (count > room) {
                unlisted.add(batch.getKey());
            } else {
                items.put(batch.getKey(), batch.getValue());
                room -= count;
            }
        }
        RecalledCodeFilter filter = old.filter(before -> before.items().equals(items))
                .map(Snapshot::filter)
                .orElseGet(() -> filter(brand, items));
        return new Snapshot(cursor, stops, clock.millis(), batches, unlisted, items, filter);
    }

    private Map<String, BitSet> unsaleable(Set<String> ownBatches, StoppedGoodsFinder.InForce stops) {
        Map<String, BitSet> all = new TreeMap<>(recalledItemQueries.of(List.copyOf(ownBatches)));
        ItemSet stopped = stoppedGoodsFinder.heldOrLost(stops);
        stopped.refs().stream()
                .filter(ownBatches::contains)
                .forEach(ref -> all.computeIfAbsent(ref, first -> new BitSet()).or(stopped.indices(ref)));
        return all;
    }

    private RecalledCodeFilter filter(OrganisationId brand, Map<String, BitSet> items) {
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
