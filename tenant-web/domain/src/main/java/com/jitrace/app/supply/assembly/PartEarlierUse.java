package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.text.IndexSpan;
import java.util.BitSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.Collectors;

/** What the database of their brand says about the earlier use of the parts on a bench, in the caller's transaction. */
record PartEarlierUse(PartQueries partQueries, AssemblyItemAndPartsState bench) {
    /** As they are printed. */
    List<String> used() {
        return bench.parts().stream()
                .filter(AssemblyItemAndPartsState.Piece::held)
                .collect(Collectors.groupingBy(AssemblyItemAndPartsState.Piece::ref))
                .values()
                .stream()
                .flatMap(parts -> {
                    IntSummaryStatistics indexes = parts.stream()
                            .mapToInt(AssemblyItemAndPartsState.Piece::index)
                            .summaryStatistics();
                    BitSet used =
                            partQueries.used(parts.getFirst().ref(), new IndexSpan(indexes.getMin(), indexes.getMax()));
                    return parts.stream()
                            .filter(part -> used.get(part.index()))
                            .map(AssemblyItemAndPartsState.Piece::code);
                })
                .toList();
    }
}
