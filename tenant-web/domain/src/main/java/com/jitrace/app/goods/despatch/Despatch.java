package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.movement.command.DespatchAdvice.AdviceLine;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.ItemNumberRange;
import java.util.List;

/**
 * The shipments from one organisation to another under one number. Times are milliseconds since 1970, or 0.
 *
 * @param sender a party, like the receiver
 * @param number of the despatch advice; "" when there is only an order number
 * @param shipped certified and not taken back
 * @param revision how often its differences have changed
 */
public record Despatch(
        String id,
        boolean byUs,
        String sender,
        PartyId receiver,
        String number,
        List<String> orders,
        List<AdviceLine> lines,
        List<ItemNumberRange> shipped,
        long countedAt,
        List<DespatchDifference> differences,
        int revision,
        long createdAt,
        long changedAt) {
    /** The REST API uses the names. */
    public enum DespatchState {
        ANNOUNCED,
        SHIPPED,
        COUNTED,
        DIFFERS,
        MENDED
    }

    public DespatchState state() {
        if (!differences.isEmpty()) {
            return DespatchState.DIFFERS;
        } else if (revision > 0) {
            return DespatchState.MENDED;
        } else if (countedAt > 0) {
            return DespatchState.COUNTED;
        }
        return shipped.isEmpty() ? DespatchState.ANNOUNCED : DespatchState.SHIPPED;
    }

    /** The number by which people call it. */
    public String name() {
        return number.isEmpty() ? orders.getFirst() : number;
    }

    public String partner() {
        return byUs ? receiver.value() : sender;
    }

    public long items() {
        return shipped.stream().mapToLong(ItemNumberRange::count).sum();
    }
}
