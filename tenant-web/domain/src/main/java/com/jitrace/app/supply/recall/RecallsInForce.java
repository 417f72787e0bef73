package com.jitrace.app.supply.recall;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.document.DocumentRepository;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecallFlag;
import com.jitrace.chain.entry.Scope;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads the recalls in force from a brand's database. */
@Dependent
class RecallsInForce {
    private final ReadModelQueries readModelQueries;
    private final RecallSubjects subjects;
    private final DocumentRepository documentRepository;

    @Inject
    RecallsInForce(ReadModelQueries readModelQueries, RecallSubjects subjects, DocumentRepository documentRepository) {
        this.readModelQueries = readModelQueries;
        this.subjects = subjects;
        this.documentRepository = documentRepository;
    }

    /** Those whose index in the log is wanted, oldest first. */
    List<RecallProgress> read(Session session, LongPredicate wanted) {
        return OwnRecall.all(session).stream()
                .filter(recall -> wanted.test(recall.id()) && !recall.inForce().isEmpty())
                .map(recall -> progress(session, recall))
                .toList();
    }

    private RecallProgress progress(Session session, OwnRecall recall) {
        List<RecallFlag> flags = recall.inForce();
        RecallFlag first = flags.getFirst();
        Scope scope = RecallSubjects.scope(flags);
        Map<String, RecallProgress.Reply> answers = Sql.of(
                        "SELECT party_id, answer, items, answered_at FROM recall_answer WHERE leaf_index IN (?) ORDER BY answered_at",
                        recall.flags().stream()
                                .map(RecallFlag::leafIndex)
                                .distinct()
                                .toList())
                .list(
                        session,
                        row -> Map.entry(
                                row.getString(1),
                                new RecallProgress.Reply(
                                        RecallProgress.Answer.valueOf(row.getString(2)),
                                        row.getLong(3),
                                        row.getLong(4))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (older, newer) -> newer));
        return new RecallProgress(
                recall.id(),
                subjects.subject(session, scope),
                documentRepository.document(session, first.doc()).map(RecallNotice::of),
                new AffectedItems(readModelQueries, session).of(scope).orElse(Effect.NOTHING),
                answers,
                recall.liftedItems());
    }
}
