package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.recall.RecallCoverage;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.ItemName;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Tells a brand how many owners its recall has reached, but not who they are. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class CountingReachedOwners {
    private final UnitOfWork unitOfWork;
    private final ReadModelQueries readModelQueries;

    @Inject
    CountingReachedOwners(UnitOfWork unitOfWork, ReadModelQueries readModelQueries) {
        this.unitOfWork = unitOfWork;
        this.readModelQueries = readModelQueries;
    }

    /** Empty unless the recall is in force. */
    public Optional<RecallReach> count(long recall) {
        return unitOfWork.inOwnDatabase(
                session -> RecallCoverage.of(readModelQueries, session, recall).map(coverage -> reach(session, coverage)));
    }

    private static RecallReach reach(Session session, RecallCoverage recall) {
        Map<String, Long> outcomes =
                tally(session, recall, Sql.of("""
                SELECT ref, item_index, CASE WHEN MAX(state = 'PUSHED') THEN 'PUSHED' WHEN MAX(state = 'MAILED') THEN 'MAILED'
                  WHEN MAX(state = 'WAITING') THEN 'WAITING' ELSE 'FAILED' END
                FROM owner_message WHERE kind = 'RECALL' AND topic = ? GROUP BY ref, item_index""", Topic.of(recall).name()));
        Map<String, Long> owned =
                tally(session, recall, Sql.of("""
                SELECT ref, first_index, 'OWNED' FROM rm_event WHERE ref IN (?) AND act IN ('claim', ?)
                GROUP BY ref, first_index HAVING MAX(IF(act = 'claim', leaf_index, 0)) = MAX(leaf_index)""", recall.items().keySet(), OwnerContactRepository.RELEASING_ACTS));
        return new RecallReach(
                owned.getOrDefault("OWNED", 0L),
                outcomes.getOrDefault("PUSHED", 0L),
                outcomes.getOrDefault("MAILED", 0L),
                outcomes.getOrDefault("WAITING", 0L),
                outcomes.getOrDefault("FAILED", 0L));
    }

    /** Counts the recalled items among rows of batch, index and label, by label. */
    private static Map<String, Long> tally(Session session, RecallCoverage recall, Sql query) {
        Map<String, Long> counts = new HashMap<>();
        query.stream(
                session,
                row -> counts.merge(
                        row.getString(3),
                        recall.covers(new ItemName(row.getString(1), row.getInt(2))) ? 1L : 0L,
                        Long::sum));
        return counts;
    }
}
