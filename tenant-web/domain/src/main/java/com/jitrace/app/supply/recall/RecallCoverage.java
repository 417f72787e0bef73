package com.jitrace.app.supply.recall;

import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecallFlag;
import com.jitrace.chain.entry.ItemName;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hibernate.Session;

/**
 * The items of a recall in force.
 *
 * @param blockTime when it was published; a partial lifting changes neither this nor its document
 * @param items their indices, by batch
 */
public record RecallCoverage(long blockTime, String document, Map<String, BitSet> items) {
    /** In a transaction on the brand's database. */
    public static List<RecallCoverage> read(ReadModelQueries readModelQueries, Session session, Predicate<RecallFlag> wanted) {
        return readModelQueries.recallsInForce(session).stream()
                .filter(wanted)
                .collect(Collectors.groupingBy(RecallFlag::leafIndex))
                .values()
                .stream()
                .map(flags -> of(readModelQueries, session, flags))
                .toList();
    }

    public boolean covers(ItemName item) {
        BitSet indices = items.get(item.batch());
        return indices != null && indices.get(item.index());
    }

    /** Empty unless the recall with this id is in force. */
    public static Optional<RecallCoverage> of(ReadModelQueries readModelQueries, Session session, long id) {
        return OwnRecall.all(session).stream()
                .filter(recall -> recall.id() == id)
                .map(OwnRecall::inForce)
                .filter(flags -> !flags.isEmpty())
                .findFirst()
                .map(flags -> of(readModelQueries, session, flags));
    }

    private static RecallCoverage of(ReadModelQueries readModelQueries, Session session, List<RecallFlag> flags) {
        return new RecallCoverage(
                flags.getFirst().blockTime(),
                flags.getFirst().doc(),
                new AffectedItems(readModelQueries, session).indices(RecallSubjects.scope(flags)));
    }
}
