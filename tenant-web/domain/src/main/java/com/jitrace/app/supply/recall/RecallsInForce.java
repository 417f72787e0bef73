package com.jitrace.app.supply.recall;

import com.jitrace.app.sync.document.DocumentRepository;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecallFlag;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.Scope;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/** Reads the recalls in force from a brand's database. */
@Dependent
class RecallsInForce {
    private final ReadModelQueries readModelQueries;
    private final RecallSubjects subjects;
    private final DocumentRepository documentRepository;
    private final RecallAnswerRepository recallAnswerRepository;
    private final RecallQueries recallQueries;
    private final UnitRepository unitRepository;

    @Inject
    RecallsInForce(
            ReadModelQueries readModelQueries,
            RecallSubjects subjects,
            DocumentRepository documentRepository,
            RecallAnswerRepository recallAnswerRepository,
            RecallQueries recallQueries,
            UnitRepository unitRepository) {
        this.readModelQueries = readModelQueries;
        this.subjects = subjects;
        this.documentRepository = documentRepository;
        this.recallAnswerRepository = recallAnswerRepository;
        this.recallQueries = recallQueries;
        this.unitRepository = unitRepository;
    }

    /** Those whose index in the log is wanted, oldest first. */
    List<RecallProgress> read(LongPredicate wanted) {
        return recallQueries.ownRecalls().stream()
                .filter(recall -> wanted.test(recall.id()) && !recall.inForce().isEmpty())
                .map(recall -> progress(recall))
                .toList();
    }

    private RecallProgress progress(OwnRecall recall) {
        List<RecallFlag> flags = recall.inForce();
        RecallFlag first = flags.getFirst();
        Scope scope = RecallSubjects.scope(flags);
        Map<String, RecallProgress.Reply> answers = recallAnswerRepository.replies(recall.flags()).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (older, newer) -> newer));
        return new RecallProgress(
                recall.id(),
                subjects.subject(scope),
                documentRepository.document(first.doc()).map(RecallNotice::of),
                new AffectedItems(recallQueries, unitRepository, readModelQueries)
                        .of(scope)
                        .orElse(Effect.NOTHING),
                answers,
                recall.liftedItems());
    }
}
