package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.sync.readmodel.Run;
import java.util.List;

/**
 * Items of one batch that one entry has shipped.
 *
 * @param unit the label of the case or pallet that it names, or ""
 */
public record TransportItems(long leafIndex, String ref, int firstIndex, int lastIndex, String unit) {
    public static Pieces pieces(List<TransportItems> all) {
        return Pieces.of(all.stream()
                .map(some -> new Pieces.Stretch(some.ref, new Run.Span(some.firstIndex, some.lastIndex)))
                .toList());
    }
}
