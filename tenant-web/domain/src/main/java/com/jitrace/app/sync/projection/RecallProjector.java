package com.jitrace.app.sync.projection;

import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.LiftRecallStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import java.util.ArrayList;
import java.util.List;

/** Writes recalls and their lifting. */
final class RecallProjector {
    private final ReadModelQueries readModelQueries;

    private final StatementProjector journal;
    private final ProjectionRepository projectionRepository;

    RecallProjector(
            ProjectionRepository projectionRepository, ReadModelQueries readModelQueries, StatementProjector journal) {
        this.projectionRepository = projectionRepository;
        this.readModelQueries = readModelQueries;

        this.journal = journal;
    }

    void write(RecallStatement recall) {
        touch(recall.scope(), "recall");
        for (CertifiedRecall.Target target : targets(recall.scope())) {
            projectionRepository.insert(new CertifiedRecall(
                    journal.nextFlag(),
                    target,
                    recall.reason().orElse(""),
                    recall.doc().orElse(""),
                    journal.line().time()));
        }
    }

    /** Lifts the recall for exactly the named goods; the rest of a larger recall stays in force. */
    void write(LiftRecallStatement lift) {
        touch(lift.scope(), "lift");
        projectionRepository.flush();
        List<CertifiedRecall.Target> targets = targets(lift.scope());
        for (CertifiedRecall flag : readModelQueries.recallsInForce()) {
            for (CertifiedRecall.Target target : targets) {
                if (!flag.lifted() && overlap(flag.target(), target)) {
                    flag.lift(journal.line().time(), journal.line().leaf());
                    remainders(flag.target(), targets)
                            .forEach(rest -> projectionRepository.insert(flag.about(journal.nextFlag(), rest)));
                }
            }
        }
    }

    /** Adds the recall to the unit's history. */
    private void touch(RecallScope scope, String act) {
        if (scope instanceof RecallScope.OfUnit unit) {
            journal.units()
                    .find(unit.unit())
                    .ifPresent(found -> journal.unit(StatementProjector.Step.of(act, EventDetails.none()), found));
        }
    }

    private static boolean overlap(CertifiedRecall.Target one, CertifiedRecall.Target other) {
        return one.scope().equals(other.scope())
                && one.target().equals(other.target())
                && one.first() <= other.last()
                && other.first() <= one.last();
    }

    private static List<CertifiedRecall.Target> remainders(
            CertifiedRecall.Target recalled, List<CertifiedRecall.Target> lifted) {
        List<IndexSpan> left = List.of(new IndexSpan(recalled.first(), recalled.last()));
        for (CertifiedRecall.Target gone : lifted) {
            if (overlap(recalled, gone)) {
                IndexSpan span = new IndexSpan(gone.first(), gone.last());
                left = left.stream().flatMap(s -> s.without(span).stream()).toList();
            }
        }
        return left.stream()
                .map(s -> new CertifiedRecall.Target(recalled.scope(), recalled.target(), s.first(), s.last()))
                .toList();
    }

    private static List<CertifiedRecall.Target> targets(RecallScope scope) {
        if (scope instanceof RecallScope.OfProduct product) {
            return List.of(CertifiedRecall.Target.whole("product", product.product()));
        } else if (scope instanceof RecallScope.OfLot lot) {
            return List.of(CertifiedRecall.Target.whole("lot", lot.lot()));
        } else if (scope instanceof RecallScope.OfBatch batch) {
            return List.of(CertifiedRecall.Target.whole("batch", batch.batch()));
        } else if (scope instanceof RecallScope.OfUnit unit) {
            return List.of(CertifiedRecall.Target.whole("unit", unit.unit()));
        }
        List<CertifiedRecall.Target> targets = new ArrayList<>();
        for (BatchItems items : ((RecallScope.OfItems) scope).items()) {
            for (IndexRanges.Range range : items.ranges().ranges()) {
                targets.add(new CertifiedRecall.Target("items", items.batch(), range.first(), range.last()));
            }
        }
        return targets;
    }
}
