package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Reads recalls, and saves the queries for goods that no recall has ever named, as is true of most. */
@ApplicationScoped
public class RecallCache {
    private static final QueryCache.Query<Set<String>> TARGETS = new QueryCache.Query<>("rm_recall");
    private static final QueryCache.Query<Boolean> IN_FORCE = new QueryCache.Query<>("rm_recall", "rm_lot");
    static final String SOME_UNIT = "unit";

    private final ReadModelQueries readModelQueries;
    private final QueryCache cache;
    private final BatchLotAndProductQueries batchLotAndProductQueries;

    @Inject
    RecallCache(
            ReadModelQueries readModelQueries, QueryCache cache, BatchLotAndProductQueries batchLotAndProductQueries) {
        this.readModelQueries = readModelQueries;
        this.cache = cache;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
    }

    /** The recalls in force that concern an item; those up to the cursor are certainly among them, whichever web node projected them. */
    public List<CertifiedRecall> ofItem(
            ProductId product, BatchRef ref, int index, ReadModelQueries.StateAtCursor item) {
        Set<String> targets = targets(item.cursor());
        ItemState state = item.state();
        boolean named = targets.contains(product.value())
                || targets.contains(ref.value())
                || targets.contains(state.lot())
                || (!state.unit().isEmpty() && targets.contains(SOME_UNIT));
        return named ? readModelQueries.recalls(product, ref, index, state) : List.of();
    }

    /** Every recall of single items of a batch, lifted or not. */
    public List<CertifiedRecall> ofSingleItems(BatchRef ref, ReadModelCursor cursor) {
        return targets(cursor).contains(ref.value()) ? readModelQueries.itemRecalls(ref) : List.of();
    }

    /**
     * Whether a recall in force may concern goods of these products.
     *
     * @param refs their batches; none if these are not known
     */
    public boolean anyInForce(Set<ProductId> products, Set<BatchRef> refs) {
        return cache.get(IN_FORCE, List.of(products, refs), () -> {
            return batchLotAndProductQueries.anyRecallInForce(refs, products);
        });
    }

    private Set<String> targets(ReadModelCursor cursor) {
        return cache.get(
                TARGETS, List.of(cursor.rightsHeight()), () -> Set.copyOf(batchLotAndProductQueries.recallTargets()));
    }
}
