package com.jitrace.app.sync.projection;

import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecallFlag;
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
        for (RecallFlag.Target target : targets(recall.scope())) {
            projectionRepository.insert(new RecallFlag(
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
        List<RecallFlag.Target> targets = targets(lift.scope());
        for (RecallFlag flag : readModelQueries.recallsInForce()) {
            for (RecallFlag.Target target : targets) {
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

    private static boolean overlap(RecallFlag.Target one, RecallFlag.Target other) {
        return one.scope().equals(other.scope())
                && one.target().equals(other.target())
                && one.first() <= other.last()
                && other.first() <= one.last();
    }

    private static List<RecallFlag.Target> remainders(RecallFlag.Target recalled, List<RecallFlag.Target> lifted) {
        List<ItemStateRun.Span> left = List.of(new ItemStateRun.Span(recalled.first(), recalled.last()));
        for (RecallFlag.Target gone : lifted) {
            if (overlap(recalled, gone)) {
                ItemStateRun.Span span = new ItemStateRun.Span(gone.first(), gone.last());
                left = left.stream().flatMap(s -> s.without(span).stream()).toList();
            }
        }
        return left.stream()
                .map(s -> new RecallFlag.Target(recalled.scope(), recalled.target(), s.first(), s.last()))
                .toList();
    }

    private static List<RecallFlag.Target> targets(RecallScope scope) {
        if (scope instanceof RecallScope.OfProduct product) {
            return List.of(RecallFlag.Target.whole("product", product.product()));
        } else if (scope instanceof RecallScope.OfLot lot) {
            return List.of(RecallFlag.Target.whole("lot", lot.lot()));
        } else if (scope instanceof RecallScope.OfBatch batch) {
            return List.of(RecallFlag.Target.whole("batch", batch.batch()));
        } else if (scope instanceof RecallScope.OfUnit unit) {
            return List.of(RecallFlag.Target.whole("unit", unit.unit()));
        }
        List<RecallFlag.Target> targets = new ArrayList<>();
        for (BatchItems items : ((RecallScope.OfItems) scope).items()) {
            for (IndexRanges.Range range : items.ranges().ranges()) {
                targets.add(new RecallFlag.Target("items", items.batch(), range.first(), range.last()));
            }
        }
        return targets;
    }
}
