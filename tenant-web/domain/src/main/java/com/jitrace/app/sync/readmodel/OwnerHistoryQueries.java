package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** When consumers became and ceased to be the owners of items. */
@Dependent
public class OwnerHistoryQueries {
    /** After these acts an item has no owner. */
    private static final Set<String> RELEASING_ACTS = Set.of("renounce", "void");

    /** After these acts an item's owner is a former one. */
    public static final Set<String> ENDING_ACTS = Stream.concat(
                    RELEASING_ACTS.stream(), Stream.of("transfer", "recover"))
            .collect(Collectors.toUnmodifiableSet());

    private static final List<String> BEGINNING_ACTS = List.of("claim", "transfer", "recover");
    private static final String SAME_ITEM =
            " FROM rm_event n WHERE n.ref = e.ref AND n.span_level = 0 AND n.first_index = e.first_index";

    private final Session session;

    @Inject
    OwnerHistoryQueries(Session session) {
        this.session = session;
    }

    /** The condition that the ownership has ended which began at this place in the log; the arguments are columns. */
    public static Sql hasEnded(Sql ref, Sql index, Sql sinceLeaf) {
        // with another index, the database reads all steps of the batch for each row
        return Sql.of(
                "EXISTS (SELECT 1 FROM rm_event e FORCE INDEX (rm_event_span)"
                        + " WHERE e.ref = ? AND e.span_level = 0 AND e.act IN (?) AND e.first_index = ? AND e.leaf_index > ?)",
                ref,
                ENDING_ACTS,
                index,
                sinceLeaf);
    }

    /** Counts the wanted ones among these batches' items that have an owner, without holding them in memory. */
    public long countOwned(Collection<BatchRef> refs, Predicate<ItemReference> wanted) {
        long[] count = {0};
        Sql.of("""
                SELECT ref, first_index FROM rm_event WHERE ref IN (?) AND act IN ('claim', ?)
                GROUP BY ref, first_index HAVING MAX(IF(act = 'claim', leaf_index, 0)) = MAX(leaf_index)""", refs, RELEASING_ACTS).stream(
                session,
                row -> count[0] +=
                        wanted.test(new ItemReference(row.getString("ref"), row.getInt("first_index"))) ? 1 : 0);
        return count[0];
    }

    /** The places in the log, between two of them, at which ownerships of a batch's items began that have ended since. */
    public List<Long> endedOwnerships(BatchRef ref, long firstLeaf, long lastLeaf) {
        return ownerships(
                ref,
                firstLeaf,
                lastLeaf,
                Sql.of(
                        "EXISTS (SELECT 1" + SAME_ITEM
                                + " AND n.act IN (?, 'renounce', 'void') AND n.leaf_index > e.leaf_index)",
                        BEGINNING_ACTS));
    }

    /** The same for all ownerships of the items that are reported stolen. */
    public List<Long> ownershipsOfStolenItems(BatchRef ref, long firstLeaf, long lastLeaf) {
        return ownerships(
                ref,
                firstLeaf,
                lastLeaf,
                Sql.of("'stolen' = (SELECT n.act" + SAME_ITEM
                        + " AND n.act IN ('stolen', 'found', 'void') ORDER BY n.leaf_index DESC LIMIT 1)"));
    }

    private List<Long> ownerships(BatchRef ref, long firstLeaf, long lastLeaf, Sql condition) {
        return Sql.of(
                        "SELECT e.leaf_index FROM rm_event e WHERE e.ref = ? AND e.act IN (?) AND e.leaf_index BETWEEN ? AND ? AND ?",
                        ref,
                        BEGINNING_ACTS,
                        firstLeaf,
                        lastLeaf,
                        condition)
                .list(session, row -> row.getLong("leaf_index"));
    }
}
