package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.recall.RecallCoverage;
import com.jitrace.chain.entry.ItemName;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** Reads and writes the table {@code owner_message} in the open database. */
@Dependent
class OwnerInboxRepository {

    private final Session session;
    private final BrandNewsRepository brandNewsRepository;

    @Inject
    OwnerInboxRepository(Session session, BrandNewsRepository brandNewsRepository) {
        this.session = session;
        this.brandNewsRepository = brandNewsRepository;
    }

    RecallReach reach(RecallCoverage recall) {
        Map<String, Long> outcomes = tally(recall, Sql.of("""
                SELECT ref, item_index, CASE WHEN MAX(state = 'PUSHED') THEN 'PUSHED' WHEN MAX(state = 'MAILED') THEN 'MAILED'
                  WHEN MAX(state = 'WAITING') THEN 'WAITING' ELSE 'FAILED' END
                FROM owner_message WHERE kind = 'RECALL' AND topic = ? GROUP BY ref, item_index""", Topic.of(recall).name()));
        Map<String, Long> owned =
                tally(recall, Sql.of("""
                SELECT ref, first_index, 'OWNED' FROM rm_event WHERE ref IN (?) AND act IN ('claim', ?)
                GROUP BY ref, first_index HAVING MAX(IF(act = 'claim', leaf_index, 0)) = MAX(leaf_index)""", recall.items().keySet(), OwnerContactRepository.RELEASING_ACTS));
        return new RecallReach(
                owned.getOrDefault("OWNED", 0L),
                outcomes.getOrDefault("PUSHED", 0L),
                outcomes.getOrDefault("MAILED", 0L),
                outcomes.getOrDefault("WAITING", 0L),
                outcomes.getOrDefault("FAILED", 0L));
    }

    List<BrandNews> newsSentTo(List<Contact> contacts) {
        Sql received = Sql.of(
                "id IN (SELECT topic FROM owner_message WHERE kind = 'NEWS' AND contact_id IN (?))",
                contacts.stream().map(Contact::id).toList());
        return brandNewsRepository.newest(received);
    }

    /** Counts the recalled items among rows of batch, index and label, by label. */
    private Map<String, Long> tally(RecallCoverage recall, Sql query) {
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
