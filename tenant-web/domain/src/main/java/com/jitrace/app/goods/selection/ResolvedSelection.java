package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.outcome.MovementRefusal;
import java.util.List;

/** The goods of a selection by brand, and what is wrong with the rest. */
public record ResolvedSelection(List<SelectionBrandShare> shares, List<MovementRefusal> refusals) {
    public ResolvedSelection {
        shares = List.copyOf(shares);
        refusals = List.copyOf(refusals);
    }
}
