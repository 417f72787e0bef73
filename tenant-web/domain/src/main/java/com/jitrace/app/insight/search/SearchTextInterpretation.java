package com.jitrace.app.insight.search;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.text.ItemNumberRange;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;

/** What a scanned or typed text may name. */
record SearchTextInterpretation(String text) {

    private static final int REF_CHARACTERS = 5;

    SearchTextInterpretation {
        text = Normalizer.normalize(text, Normalizer.Form.NFKC).strip();
    }

    /** The part that is meant as an item's code. */
    String code() {
        return ScannedLabelText.of(text).serial();
    }

    /** An item by batch and number: "7F3KQ 12" counts from 1 as pages do, "7F3KQ/11" from 0 as the chain does. */
    Optional<GoodsSelection.Range> numbered() {
        return ItemNumberRange.read(text)
                .filter(ItemNumberRange::isOne)
                .map(item -> new GoodsSelection.Range(item.ref(), item.first(), item.last()));
    }

    /** The batch, if the text is the beginning of a code. */
    BatchRef ref() {
        String code = AsciiColumn.searchValue(code()).toUpperCase(Locale.ROOT);
        return new BatchRef(code.substring(0, Math.min(code.length(), REF_CHARACTERS)));
    }
}
