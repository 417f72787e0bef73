package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.outcome.Recorded;
import java.util.List;

/** The goods of a selection by brand, and what is wrong with the rest. */
public record ResolvedSelection(List<BrandShare> shares, List<Recorded.Trouble> troubles) {
    public ResolvedSelection {
        shares = List.copyOf(shares);
        troubles = List.copyOf(troubles);
    }

    static ResolvedSelection nothing(String subject, String code) {
        return new ResolvedSelection(List.of(), List.of(new Recorded.Trouble(subject, code)));
    }
}
