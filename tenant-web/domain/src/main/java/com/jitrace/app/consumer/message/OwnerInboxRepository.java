package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.recall.RecallCoverage;
import com.jitrace.app.sync.readmodel.OwnerHistoryQueries;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** What owners have been sent: how far a recall reached, and the news that contacts got. */
@Dependent
class OwnerInboxRepository {

    private final Session session;
    private final BrandNewsRepository brandNewsRepository;
    private final OwnerHistoryQueries ownerHistoryQueries;

    @Inject
    OwnerInboxRepository(
            Session session, BrandNewsRepository brandNewsRepository, OwnerHistoryQueries ownerHistoryQueries) {
        this.session = session;
        this.brandNewsRepository = brandNewsRepository;
        this.ownerHistoryQueries = ownerHistoryQueries;
    }

    RecallOwnerCounts reach(RecallCoverage recall) {
        Map<String, Long> outcomes = new HashMap<>();
        Sql.of("""
                SELECT ref, item_index, CASE WHEN MAX(state = 'PUSHED') THEN 'PUSHED' WHEN MAX(state = 'MAILED') THEN 'MAILED'
                  WHEN MAX(state IN ('WAITING', 'QUEUED')) THEN 'WAITING' ELSE 'FAILED' END AS outcome
                FROM owner_message WHERE kind = 'RECALL' AND topic = ? GROUP BY ref, item_index""", OwnerMessageTopic.of(recall).name()).stream(
                session,
                row -> outcomes.merge(
                        row.getString("outcome"),
                        recall.covers(new ItemReference(row.getString("ref"), row.getInt("item_index"))) ? 1L : 0L,
                        Long::sum));
        return new RecallOwnerCounts(
                ownerHistoryQueries.countOwned(recall.items().keySet(), recall::covers),
                outcomes.getOrDefault("PUSHED", 0L),
                outcomes.getOrDefault("MAILED", 0L),
                outcomes.getOrDefault("WAITING", 0L),
                outcomes.getOrDefault("FAILED", 0L));
    }

    List<OwnerNewsletter> newsSentTo(List<OwnerContact> contacts) {
        Sql received = Sql.of(
                "id IN (SELECT topic FROM owner_message WHERE kind = 'NEWS' AND contact_id IN (?))",
                contacts.stream().map(OwnerContact::id).toList());
        return brandNewsRepository.newest(received);
    }
}
