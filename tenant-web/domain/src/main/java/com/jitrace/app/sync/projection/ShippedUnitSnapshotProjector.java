package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.routing.ShippedUnitSnapshot;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells a read model what is in a unit that is being shipped to it, in place of what it may remember from an earlier stay. */
record ShippedUnitSnapshotProjector(BlockChanges rows) {
    void write(ProjectionRepository projectionRepository, ShippedUnitSnapshot list, PartyId sender) {
        forgetContents(projectionRepository, list);
        rows.runs()
                .preload(list.items().stream()
                        .map(some -> new BatchItems(
                                some.ref().value(),
                                IndexRanges.of(some.span().first(), some.span().last())))
                        .toList());
        list.items().forEach(some -> rows.runs().change(some.ref(), some.span(), state -> state.withUnit(some.unit())));
        Map<String, Long> lastLeaves = list.steps().stream()
                .collect(Collectors.toMap(ShippedUnitSnapshot.Step::unit, ShippedUnitSnapshot.Step::leaf, Math::max));
        projectionRepository.storeUnits(list.units().entrySet(), sender, lastLeaves);
        // the custody before these steps is left out: only a unit's last step can be corrected
        projectionRepository.insertUnitEvents(list.steps());
        rows.flush();
    }

    private void forgetContents(ProjectionRepository projectionRepository, ShippedUnitSnapshot list) {
        Set<String> units = list.units().keySet();
        List<BatchItems> remembered = projectionRepository.itemsInUnits(units);
        rows.runs().preload(remembered);
        remembered.forEach(some -> rows.runs()
                .change(
                        new BatchRef(some.batch()),
                        ItemStateRun.spansOf(some).getFirst(),
                        state -> state.withUnit("")));
        projectionRepository.releaseUnitsInside(units);
    }
}
