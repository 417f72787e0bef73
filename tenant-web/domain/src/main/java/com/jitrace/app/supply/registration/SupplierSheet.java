package com.jitrace.app.supply.registration;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;

/**
 * A sheet of a supplier for whose parts a batch of codes was issued.
 *
 * @param marks whether the parts carry the supplier's marks, and so get no labels
 * @param orderNumber of the order whose link brought it, or ""
 * @param outboxId issues the batch, and then registers its last parts
 */
public record SupplierSheet(
        BatchRef ref,
        PartyId partyId,
        ProductId productId,
        int pieces,
        boolean marks,
        String orderNumber,
        String enteredBy,
        long enteredAt,
        long outboxId,
        boolean isRegistered) {}
