package com.jitrace.app.goods.transport;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.List;

/**
 * Goods on their way that are in no transport: those of one despatch or, without a number, those shipped in the same minute.
 *
 * @param despatch its number, or ""
 * @param goods never empty
 */
public record ShipmentWithoutTransport(
        OrganisationId brand,
        PartyId sender,
        String senderName,
        PartyId receiver,
        String receiverName,
        String despatch,
        long shippedAt,
        List<TransportItems> goods) {
    /** The index of its first entry in the log. */
    public long id() {
        return goods.stream().mapToLong(TransportItems::leafIndex).min().orElseThrow();
    }

    public int items() {
        return goods.stream()
                .mapToInt(some -> some.lastIndex() - some.firstIndex() + 1)
                .sum();
    }
}
