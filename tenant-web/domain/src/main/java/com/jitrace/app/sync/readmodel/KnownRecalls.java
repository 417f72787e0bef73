package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import org.hibernate.Session;

/** Reads recalls, and saves the queries for goods that no recall has ever named, as is true of most. */
@ApplicationScoped
public class KnownRecalls {
    private static final QueryCache.Query<Set<String>> TARGETS = new QueryCache.Query<>("rm_recall");
    private static final QueryCache.Query<Boolean> IN_FORCE = new QueryCache.Query<>("rm_recall", "rm_lot");
    private static final String SOME_UNIT = "unit";

    private final ReadModelQueries readModelQueries;
    private final QueryCache cache;

    @Inject
    KnownRecalls(ReadModelQueries readModelQueries, QueryCache cache) {
        this.readModelQueries = readModelQueries;
        this.cache = cache;
    }

    /** The recalls in force that concern an item; those up to the cursor are certainly among them, whichever web node projected them. */
    public List<RecallFlag> ofItem(
            Session session, String product, String ref, int index, ReadModelQueries.StateAtCursor item) {
        Set<String> targets = targets(session, item.cursor());
        ItemState state = item.state();
        boolean named = targets.contains(product)
                || targets.contains(ref)
                || targets.contains(state.lot())
                || (!state.unit().isEmpty() && targets.contains(SOME_UNIT));
        return named ? readModelQueries.recalls(session, product, ref, index, state) : List.of();
    }

    /** Every recall of single items of a batch, lifted or not. */
    public List<RecallFlag> ofSingleItems(Session session, String ref, Cursor cursor) {
        return targets(session, cursor).contains(ref) ? readModelQueries.itemRecalls(session, ref) : List.of();
    }

    /**
     * Whether a recall in force may concern goods of these products.
     *
     * @param refs their batches; none if these are not known
     */
    public boolean anyInForce(Session session, Set<String> products, Set<String> refs) {
        return cache.get(session, IN_FORCE, List.of(products, refs), () -> {
            Sql concerning = Sql.of("lifted_at = 0")
                    .andIf(
                            !refs.isEmpty(),
                            "scope = 'unit' OR target IN (?) OR target IN (?) OR scope = 'lot' AND target IN (SELECT id FROM rm_lot WHERE product_id IN (?))",
                            products,
                            refs,
                            products);
            return Sql.of("SELECT EXISTS (SELECT 1 FROM rm_recall WHERE ?)", concerning)
                            .number(session)
                    == 1;
        });
    }

    private Set<String> targets(Session session, Cursor cursor) {
        return cache.get(
                session,
                TARGETS,
                List.of(cursor.rightsHeight()),
                () -> Set.copyOf(Sql.of("SELECT DISTINCT IF(scope = ?, scope, target) FROM rm_recall", SOME_UNIT)
                        .texts(session)));
    }
}
