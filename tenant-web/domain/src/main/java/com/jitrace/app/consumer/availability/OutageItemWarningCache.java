package com.jitrace.app.consumer.availability;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.RecalledItemQueries;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a node needs to warn of single items without the database: the keys of their batches, and the brands' marks of lost goods and copied codes. */
@ApplicationScoped
class OutageItemWarningCache {
    private static final int BATCHES_PER_BRAND_MAX = 1_000;
    private static final int LOST_RANGES_PER_BRAND_MAX = 50_000;
    private static final int COPIED_CODES_PER_BRAND_MAX = 50_000;
    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 32;
    private static final int BYTES_PER_BATCH = 4_000;
    private static final int BYTES_PER_RANGE = 32;

    private record WarnedBatch(
            OrganisationId brand,
            Function<Code, Optional<IssuedItem>> locator,
            List<IndexSpan> lost,
            List<Integer> copied) {}

    private final Cache<String, WarnedBatch> byRef = Caffeine.newBuilder()
            .maximumWeight(BYTES_MAX)
            .weigher((String ref, WarnedBatch batch) -> BYTES_PER_BATCH
                    + BYTES_PER_RANGE * (batch.lost().size() + batch.copied().size()))
            .executor(Runnable::run)
            .build();

    private final Databases databases;
    private final CodeLookup codeLookup;
    private final CheckHistoryRepository checkHistoryRepository;
    private final GoodsMarkRepository goodsMarkRepository;
    private final ItemEventRepository itemEventRepository;
    private final RecalledItemQueries recalledItemQueries;

    @Inject
    OutageItemWarningCache(
            Databases databases,
            CodeLookup codeLookup,
            CheckHistoryRepository checkHistoryRepository,
            GoodsMarkRepository goodsMarkRepository,
            ItemEventRepository itemEventRepository,
            RecalledItemQueries recalledItemQueries) {
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.checkHistoryRepository = checkHistoryRepository;
        this.goodsMarkRepository = goodsMarkRepository;
        this.itemEventRepository = itemEventRepository;
        this.recalledItemQueries = recalledItemQueries;
    }

    /** Like {@link CodeLookup#locate(Code)}, which it asks about batches that are not loaded. */
    Optional<IssuedItem> locate(Code code) {
        return find(code.ref())
                .map(WarnedBatch::locator)
                .orElse(codeLookup::locate)
                .apply(code);
    }

    boolean isLost(IssuedItem item) {
        return find(item.ref()).stream()
                .flatMap(batch -> batch.lost().stream())
                .anyMatch(span -> span.contains(item.index()));
    }

    boolean isCopied(IssuedItem item) {
        return find(item.ref())
                .filter(batch -> batch.copied().contains(item.index()))
                .isPresent();
    }

    void load(OrganisationId brand) {
        Set<BatchRef> refs =
                databases.withoutCountingAsUse(() -> databases.readOnly(brand, () -> loadInTransaction(brand)));
        byRef.asMap()
                .entrySet()
                .removeIf(one -> one.getValue().brand().equals(brand) && !refs.contains(new BatchRef(one.getKey())));
    }

    private Set<BatchRef> loadInTransaction(OrganisationId brand) {
        Map<BatchRef, List<IndexSpan>> lost = goodsMarkRepository.newestLostRanges(LOST_RANGES_PER_BRAND_MAX);
        Map<BatchRef, List<Integer>> copied = checkHistoryRepository.copied(COPIED_CODES_PER_BRAND_MAX);
        Set<BatchRef> refs = Stream.of(
                        recalledItemQueries.partlyRecalledBatches(),
                        List.copyOf(lost.keySet()),
                        itemEventRepository.ownBatchesWith("stolen"),
                        List.copyOf(copied.keySet()))
                .flatMap(List::stream)
                .distinct()
                .limit(BATCHES_PER_BRAND_MAX)
                .collect(Collectors.toSet());
        for (BatchRef ref : refs) {
            find(ref)
                    .filter(batch -> batch.brand().equals(brand))
                    .map(WarnedBatch::locator)
                    .or(() -> codeLookup.locator(brand, ref))
                    .ifPresent(locator -> byRef.put(
                            ref.value(),
                            new WarnedBatch(
                                    brand,
                                    locator,
                                    lost.getOrDefault(ref, List.of()),
                                    copied.getOrDefault(ref, List.of()))));
        }
        return refs;
    }

    private Optional<WarnedBatch> find(BatchRef ref) {
        return Optional.ofNullable(byRef.getIfPresent(ref.value()));
    }
}
