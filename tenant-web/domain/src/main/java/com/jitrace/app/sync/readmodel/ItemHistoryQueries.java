package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The recorded steps of items: by item, and by place in the log. */
@Dependent
public class ItemHistoryQueries {
    /**
     * @param at when it was captured, or else recorded; milliseconds since 1970
     * @param toParty the receiver, or ""
     * @param region ISO 3166-2, or ""
     */
    public record ItemStep(long at, String act, PartyId author, PartyId toParty, String region) {}

    private final Session session;
    private final ItemEventRepository itemEventRepository;

    @Inject
    ItemHistoryQueries(Session session, ItemEventRepository itemEventRepository) {
        this.session = session;
        this.itemEventRepository = itemEventRepository;
    }

    /** By bisection of the primary key, along which time never falls: an index on the time would cost each sale a write. */
    public long firstLeafAt(long time) {
        long low = 0;
        long high = Sql.of("SELECT MAX(leaf_index) + 1 FROM rm_event").number(session);
        while (low < high) {
            long middle = low + (high - low) / 2;
            if (Sql.of("SELECT block_time FROM rm_event WHERE leaf_index >= ? ORDER BY leaf_index LIMIT 1", middle)
                            .number(session)
                    < time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The number of entries about items that were recorded from one time until before another. */
    public long countEntriesBetween(long from, long to) {
        return Sql.of(
                        "SELECT COUNT(DISTINCT leaf_index) FROM rm_event WHERE leaf_index >= ? AND leaf_index < ?",
                        firstLeafAt(from),
                        firstLeafAt(to))
                .number(session);
    }

    /** Newest first. */
    public List<ItemStep> newestSteps(BatchRef ref, int index, int rowsMax) {
        return Sql.of(
                        "SELECT IF(captured_at > 0, captured_at, block_time) AS at, act, author, to_party, region FROM rm_event"
                                + " WHERE ref = ? AND first_index <= ? AND last_index >= ? ORDER BY leaf_index DESC LIMIT ?",
                        ref,
                        index,
                        index,
                        rowsMax)
                .list(session, ItemStep.class);
    }

    /** The lot that an item was in at this time, or else its first one; empty if no later step knows it, so that it is the present one. */
    public Optional<String> lotAt(BatchRef ref, int index, long time) {
        return itemEventRepository.of(ref, index).stream()
                .filter(step -> step.blockTime() > time)
                .map(step -> step.prior().lot())
                .filter(lot -> !lot.isEmpty())
                .findFirst();
    }

    public List<String> leavesOfItem(BatchRef ref, int index) {
        return Sql.of(
                        "SELECT leaf_index FROM rm_event FORCE INDEX (rm_event_span) WHERE ref = ? AND (span_level = 0 AND first_index = ? OR span_level > 0) AND ? BETWEEN first_index AND last_index AND via_unit = '' UNION SELECT leaf_index FROM rm_recall WHERE scope IN ('items', 'batch') AND target = ? AND ? BETWEEN first_index AND last_index",
                        ref,
                        index,
                        index,
                        ref,
                        index)
                .texts(session);
    }

    public List<Long> leavesAfter(long after, int rowsMax) {
        return Sql.of(
                        "SELECT DISTINCT leaf_index FROM rm_event WHERE leaf_index > ? ORDER BY leaf_index LIMIT ?",
                        after,
                        rowsMax)
                .list(session, row -> row.getLong("leaf_index"));
    }

    long lastCorrection(ItemJourneyStep step) {
        return Sql.of(
                        "SELECT COALESCE(MAX(leaf_index), 0) FROM rm_event FORCE INDEX (rm_event_act) WHERE ref = ? AND act = 'correct' AND first_index <= ? AND last_index >= ? AND author = ?",
                        step.ref(),
                        step.last(),
                        step.first(),
                        step.author())
                .number(session);
    }
}
