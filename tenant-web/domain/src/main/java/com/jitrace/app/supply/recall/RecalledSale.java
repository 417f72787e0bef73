package com.jitrace.app.supply.recall;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.IndexSpan;
import java.time.LocalDate;

/**
 * Recalled items that were sold together, and have not come back.
 *
 * @param recall its index in the log
 * @param first with {@code last}, the items' numbers in their batch, from 0
 * @param seller its party
 * @param city or ""
 */
public record RecalledSale(
        long recall,
        String product,
        BatchRef ref,
        int first,
        int last,
        PartyId seller,
        LocalDate day,
        String region,
        String city) {
    public int items() {
        return new IndexSpan(first, last).count();
    }
}
