package com.jitrace.app.supply.recall;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** Reads and writes the table {@code recall_answer} in the open database. */
@Dependent
class RecallAnswerRepository {

    private final Session session;

    @Inject
    RecallAnswerRepository(Session session) {
        this.session = session;
    }

    void store(long recall, PartyId party, RecallProgress.Answer answer, long items, long now) {
        Sql.of(
                        "REPLACE INTO recall_answer (leaf_index, party_id, answer, items, answered_at) VALUES (?, ?, ?, ?, ?)",
                        recall,
                        party,
                        answer.name(),
                        items,
                        now)
                .execute(session);
    }

    List<Map.Entry<PartyId, RecallProgress.Reply>> replies(List<CertifiedRecall> flags) {
        return Sql.of(
                        "SELECT party_id, answer, items, answered_at FROM recall_answer WHERE leaf_index IN (?) ORDER BY answered_at",
                        flags.stream()
                                .map(CertifiedRecall::leafIndex)
                                .distinct()
                                .toList())
                .list(
                        session,
                        row -> Map.entry(
                                new PartyId(row.getString("party_id")),
                                new RecallProgress.Reply(
                                        RecallProgress.Answer.valueOf(row.getString("answer")),
                                        row.getLong("items"),
                                        row.getLong("answered_at"),
                                        0)));
    }
}
