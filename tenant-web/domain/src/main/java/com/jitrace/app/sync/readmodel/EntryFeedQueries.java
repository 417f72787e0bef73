package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import org.hibernate.Session;

/** Follows the entries about goods in the order of the log, in the open database. */
@Dependent
public class EntryFeedQueries {

    /** One entry's step for neighbouring items of a batch; times are milliseconds since 1970. */
    public record Movement(
            long leafIndex,
            int part,
            BatchRef ref,
            int firstIndex,
            int lastIndex,
            String act,
            long happenedAt,
            PartyId author,
            PartyId toParty,
            String region) {}

    private final Session session;

    @Inject
    EntryFeedQueries(Session session) {
        this.session = session;
    }

    /** A subquery for the height of the last block that the read model has. */
    public static Sql height() {
        return Sql.of("SELECT height FROM rm_cursor");
    }

    /** An expression for the log index of the newest entry about goods; 0 if there is none. */
    public static Sql lastLeaf() {
        return Sql.of("""
                GREATEST((SELECT COALESCE(MAX(leaf_index), 0) FROM rm_event),
                  (SELECT COALESCE(MAX(leaf_index), 0) FROM rm_stock_event),
                  (SELECT COALESCE(MAX(GREATEST(leaf_index, lifted_leaf)), 0) FROM rm_recall))""");
    }

    /** The log indices of the next entries about goods. */
    public List<Long> leavesAfter(long leaf, int rowsMax) {
        List<Sql> sources = List.of(
                next("rm_event", "leaf_index", leaf, rowsMax),
                next("rm_stock_event", "leaf_index", leaf, rowsMax),
                next("rm_recall", "leaf_index", leaf, rowsMax),
                next("rm_recall", "lifted_leaf", leaf, rowsMax));
        return Sql.of("? ORDER BY leaf LIMIT ?", Sql.joined(" UNION ", sources), rowsMax)
                .list(session, row -> row.getLong("leaf"));
    }

    private static Sql next(String table, String column, long leaf, int rowsMax) {
        return Sql.of(
                "(SELECT DISTINCT " + column + " AS leaf FROM " + table + " WHERE " + column
                        + " > ? ORDER BY 1 LIMIT ?)",
                leaf,
                rowsMax);
    }

    /** A subquery for the steps between two log indices, with the column {@code entry}. */
    public static Sql stepsBetween(long firstLeaf, long lastLeaf) {
        return Sql.of("SELECT entry FROM rm_event WHERE leaf_index BETWEEN ? AND ?", firstLeaf, lastLeaf);
    }

    /**
     * The next steps with these acts that one of the parties signed or is sent, or that move items of the batches.
     *
     * @param batches a subquery for refs
     */
    public List<Movement> movementsAfter(
            ItemJourneyStep.Id last, List<String> acts, Collection<PartyId> parties, Sql batches, int rowsMax) {
        return Sql.of("""
                SELECT leaf_index, part, ref, first_index, last_index, act, author, to_party, region,
                  IF(captured_at > 0, captured_at, block_time) AS happened_at
                FROM rm_event WHERE (leaf_index > ? OR leaf_index = ? AND part > ?) AND act IN (?)
                  AND (author IN (?) OR to_party IN (?) OR ref IN (?)) ORDER BY leaf_index, part LIMIT ?""", last.leafIndex(), last.leafIndex(), last.part(), acts, parties, parties, batches, rowsMax)
                .list(session, Movement.class);
    }
}
