package com.jitrace.app.supply.source;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.supply.part.PartRecordOrigin;
import com.jitrace.app.text.Texts;
import java.util.Optional;

/**
 * Where a supplier's part comes from.
 *
 * @param item like 7F3KQ/12
 * @param label the code, serial number or mark on the part
 * @param shortLabel the same for readers who must not be able to copy it
 * @param serial its maker's, or ""
 * @param maker its name; the supplier's, unless the part is a brand's item
 * @param isBought whether it is a brand's item, whose label names its maker to anybody
 */
public record PartSource(
        String item,
        String label,
        String shortLabel,
        String serial,
        String maker,
        String supplier,
        boolean isBought,
        Optional<PartRecordOrigin> entered) {
    private static final int FIRST_SYMBOLS = 5;
    private static final int LAST_SYMBOLS = 4;

    /** Enough of a secret label to recognise it. */
    public static String shortened(String label) {
        return (label.length() < Code.LENGTH ? "" : label.substring(0, FIRST_SYMBOLS)) + "…"
                + label.substring(Math.max(0, label.length() - LAST_SYMBOLS));
    }

    /** Like "Made by A, supplied by B". */
    public String in(Texts texts) {
        String made = maker.equals(supplier)
                ? texts.say("source.made", maker)
                : texts.say("source.made-supplied", maker, supplier);
        return entered.map(by -> made + " · " + texts.say("source.entered." + by))
                .orElse(made);
    }
}
