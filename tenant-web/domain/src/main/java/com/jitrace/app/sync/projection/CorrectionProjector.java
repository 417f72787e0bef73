package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitHistoryStep;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.CorrectStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes corrections. Items that no later entry touched get back the state before the corrected entry; for all others the correction is only a step
 * in their journey. The later steps are queried, not stored with the state, because corrections are rare.
 */
final class CorrectionProjector {
    private final ReadModelQueries readModelQueries;

    private final StatementProjector journal;

    CorrectionProjector(ReadModelQueries readModelQueries, StatementProjector journal) {
        this.readModelQueries = readModelQueries;

        this.journal = journal;
    }

    void items(CorrectStatement correct, StatementProjector.Step step, BatchRef ref, IndexSpan span) {
        List<ItemJourneyStep> corrected = readModelQueries
                .stepsOf(correct.entry().toString())
                .stream()
                .filter(event -> event.viaUnit().isEmpty() && event.ref().equals(ref))
                .toList();
        journal.book().corrects(corrected);
        List<IndexSpan> rest = new ArrayList<>(List.of(span));
        for (ItemJourneyStep event : corrected) {
            for (IndexSpan untouched : untouchedSince(event, span)) {
                journal.items(step, "", ref, List.of(untouched), state -> state.asBefore(event.prior()));
                rest = without(rest, untouched);
            }
        }
        rest.forEach(remarked -> journal.items(step, "", ref, List.of(remarked), state -> state));
    }

    void unit(CorrectStatement correct, StatementProjector.Step step, PackedUnit unit) {
        Optional<UnitHistoryStep> corrected = journal.units().journey(unit.id()).stream()
                .filter(event -> event.entry().equals(correct.entry().toString()))
                .filter(event -> unit.lastLeaf() == event.leafIndex())
                .findFirst();
        journal.unit(step, unit);
        corrected.ifPresent(event -> unit.heldAs(event.prior()));
        List<ItemJourneyStep> named = readModelQueries.stepsOf(correct.entry().toString());
        journal.book().corrects(named);
        List<ItemJourneyStep> steps = corrected.isEmpty() ? List.of() : named;
        journal.contents(unit.id()).forEach(row -> {
            for (ItemStateRun run : ItemStateRun.within(
                    List.of(row.run()), row.run().first(), row.run().last())) {
                restore(step, unit, row.ref(), run, steps);
            }
        });
    }

    /** Restores only status and custody of the items in a unit: the corrected entry moved the unit and did not name its items. */
    private void restore(
            StatementProjector.Step step,
            PackedUnit unit,
            BatchRef ref,
            ItemStateRun run,
            List<ItemJourneyStep> steps) {
        List<IndexSpan> rest = new ArrayList<>(List.of(run.span()));
        for (ItemJourneyStep event : steps) {
            Optional<IndexSpan> both = event.ref().equals(ref)
                    ? run.span().and(new IndexSpan(event.first(), event.last()))
                    : Optional.empty();
            if (both.isPresent()) {
                journal.items(
                        step,
                        unit.id(),
                        ref,
                        List.of(both.get()),
                        state -> state.withStatus(event.prior().status())
                                .withCustody(event.prior().custody()));
                rest = without(rest, both.get());
            }
        }
        rest.forEach(other -> journal.items(step, unit.id(), ref, List.of(other), (ItemState state) -> state));
    }

    private List<IndexSpan> untouchedSince(ItemJourneyStep event, IndexSpan span) {
        List<IndexSpan> left =
                span.and(new IndexSpan(event.first(), event.last())).stream().toList();
        for (IndexSpan touched :
                readModelQueries.touchedSince(event, journal.line().leaf())) {
            left = without(left, touched);
        }
        return left;
    }

    private static List<IndexSpan> without(List<IndexSpan> spans, IndexSpan gone) {
        return spans.stream().flatMap(span -> span.without(gone).stream()).toList();
    }
}
