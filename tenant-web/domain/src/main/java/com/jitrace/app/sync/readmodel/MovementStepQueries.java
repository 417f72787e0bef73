package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Finds the recorded steps by which goods have moved, for the rules and papers of further movements. */
@Dependent
public class MovementStepQueries {
    public record Return(BatchRef ref, int firstIndex, int lastIndex, long capturedAt) {}

    /** What one entry did with items of a batch. */
    public record MovedBatch(
            long blockTime,
            String act,
            String author,
            PartyId toParty,
            BatchRef ref,
            String region,
            long items,
            long leafIndex) {}

    private final Session session;

    @Inject
    MovementStepQueries(Session session) {
        this.session = session;
    }

    /** The batches of which an entry has moved items, as rows with the column {@code ref}. */
    public static Sql batchesOfEntry(String entry) {
        return Sql.of("SELECT ref FROM rm_event WHERE entry = ?", entry);
    }

    public List<ItemJourneyStep> ofEntries(Set<String> entries) {
        return entries.isEmpty()
                ? List.of()
                : session.createQuery("from ItemJourneyStep e where e.entry in (:entries)", ItemJourneyStep.class)
                        .setParameterList("entries", entries)
                        .list();
    }

    /** The steps after a log index that can end a shipment of some of these items. */
    public List<ItemJourneyStep> endingShipments(BatchRef ref, IndexSpan items, long afterLeaf) {
        return session.createQuery(
                        "from ItemJourneyStep e where e.ref = :ref and e.firstIndex <= :last and e.lastIndex >= :first"
                                + " and e.id.leafIndex > :leaf and e.act in ('receive', 'correct', 'cancel', 'destroy')",
                        ItemJourneyStep.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("first", items.first())
                .setParameter("last", items.last())
                .setParameter("leaf", afterLeaf)
                .list();
    }

    /** The items of these parties' receipts since a time, if a receipt has some of the given items. */
    public List<IndexSpan> receivedBy(List<PartyId> parties, BatchRef ref, IndexSpan items, long since) {
        return Sql.of(
                        "SELECT first_index, last_index FROM rm_event WHERE ref = ? AND first_index <= ? AND last_index >= ?"
                                + " AND act = 'receive' AND author IN (?) AND block_time >= ?",
                        ref,
                        items.last(),
                        items.first(),
                        parties,
                        since)
                .list(session, row -> new IndexSpan(row.getInt("first_index"), row.getInt("last_index")));
    }

    public List<Return> returnsCapturedAfter(Set<BatchRef> refs, long time) {
        return Sql.of(
                        "SELECT ref, first_index, last_index, captured_at FROM rm_event WHERE ref IN (?) AND act = 'return' AND captured_at > ?",
                        refs,
                        time)
                .list(session, Return.class);
    }

    /** A party got these items. */
    public record Custody(PartyId author, int firstIndex, int lastIndex) {}

    /** Each time that one of these parties got some of these items, oldest first. */
    public List<Custody> custody(BatchRef ref, IndexSpan items, List<PartyId> parties) {
        return Sql.of(
                        "SELECT author, first_index, last_index FROM rm_event WHERE ref = ? AND first_index <= ? AND last_index >= ?"
                                + " AND act IN ('commission', 'release', 'receive') AND author IN (?) ORDER BY leaf_index",
                        ref,
                        items.last(),
                        items.first(),
                        parties)
                .list(session, Custody.class);
    }

    /** The indices of those items that a buyer has registered and not given up. */
    public List<Integer> ownedAmong(BatchRef ref, IndexSpan items) {
        return Sql.of(
                        "SELECT first_index FROM rm_event WHERE ref = ? AND act IN ('claim', 'renounce', 'void') AND first_index BETWEEN ? AND ?"
                                + " GROUP BY first_index HAVING SUM(act = 'claim') > SUM(act <> 'claim')",
                        ref,
                        items.first(),
                        items.last())
                .list(session, row -> row.getInt("first_index"));
    }

    /** Newest first. */
    public List<MovedBatch> newest(int rowsMax) {
        List<Long> leaves = Sql.of(
                        "SELECT leaf_index FROM rm_event WHERE part = 0 AND (from_party = '' OR to_party <> author) ORDER BY leaf_index DESC LIMIT ?",
                        rowsMax)
                .list(session, row -> row.getLong("leaf_index"));
        return Sql.of(
                        "SELECT block_time, act, author, to_party, ref, region, SUM(last_index - first_index + 1) AS items, leaf_index FROM rm_event"
                                + " WHERE leaf_index IN (?) GROUP BY leaf_index, block_time, act, author, to_party, ref, region"
                                + " ORDER BY leaf_index DESC, ref LIMIT ?",
                        leaves,
                        rowsMax)
                .list(session, MovedBatch.class);
    }

    /** The region of a party's last receipt that names one. */
    public Optional<String> lastRegionOfReceipt(PartyId party) {
        return session.createQuery(
                        "select e.region from ItemJourneyStep e where e.author = :party and e.act = 'receive'"
                                + " and e.region <> '' order by e.id.leafIndex desc",
                        String.class)
                .setParameter("party", Sql.ascii(party))
                .setMaxResults(1)
                .uniqueResultOptional();
    }

    /** The shipments of some of these items, newest first. */
    public List<ItemJourneyStep> shipmentsOf(BatchRef ref, IndexSpan items) {
        return session.createQuery(
                        "from ItemJourneyStep e where e.ref = :ref and e.act = 'ship' and e.firstIndex <= :last"
                                + " and e.lastIndex >= :first order by e.id.leafIndex desc, e.id.part",
                        ItemJourneyStep.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("first", items.first())
                .setParameter("last", items.last())
                .list();
    }

    /**
     * A step by which items left an organisation, or by which that was undone.
     *
     * @param toParty "" if the items came back, or their shipment was taken back
     * @param happenedAt milliseconds since 1970
     */
    public record Departure(int firstIndex, int lastIndex, PartyId toParty, String entry, long happenedAt) {}

    /** The departures of these items, and of others near them, from the organisation that has these parties; newest first. */
    public List<Departure> departures(BatchRef ref, BitSet items, List<PartyId> parties) {
        return Sql.of(
                        """
                SELECT first_index, last_index, IF(act = 'ship', to_party, '') AS to_party, entry,
                  IF(captured_at > 0, captured_at, block_time) AS happened_at
                FROM rm_event WHERE ref = ? AND act IN ('ship', 'receive', 'correct') AND first_index < ? AND ? AND author IN (?)
                  AND (act = 'receive' OR act = 'ship' AND to_party NOT IN (?)
                    OR act = 'correct' AND prior_addressee <> '' AND prior_custodian IN (?))
                ORDER BY leaf_index DESC, part""",
                        ref,
                        items.length(),
                        PartQueries.mayOverlap("first_index", "last_index", items),
                        parties,
                        parties,
                        parties)
                .list(session, Departure.class);
    }
}
