package com.jitrace.app.supply.part;

import com.jitrace.app.goods.label.PrintedLot;
import com.jitrace.app.goods.label.logistic.LogisticUnit;
import com.jitrace.app.identifier.BatchRef;
import java.util.List;
import java.util.Optional;

/**
 * The label of a case with parts of one batch.
 *
 * @param number its SSCC, or its id on the chain
 * @param first index of the first part
 */
public record PartsBoxLabel(String number, BatchRef ref, int first, int last, int count) {
    /** The id on the chain of a sheet's box is the beginning of its record's commitment. */
    public static final int UNIT_ID_DIGITS = 32;
    /** Several lots are only printed as text, because no GS1 symbol holds the blank between them. */
    LogisticUnit holding(String gtin, String part, List<String> lots) {
        PrintedLot lot = new PrintedLot(String.join(", ", lots), Optional.empty(), Optional.empty());
        return new LogisticUnit(
                number,
                List.of(new LogisticUnit.Content(gtin, part, lot, count)),
                ref + " " + (first + 1) + "-" + (last + 1));
    }
}
