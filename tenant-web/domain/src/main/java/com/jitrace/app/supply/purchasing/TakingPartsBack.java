package com.jitrace.app.supply.purchasing;

import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReceiveGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.Customers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Shows a supplier the parts that gates sent back, and records their arrival, with which custody returns to it. */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class TakingPartsBack {
    /**
     * What one decision sent back.
     *
     * @param id of the decision
     * @param words the manufacturer's reason
     */
    public record Parcel(String id, String customer, String part, String label, int pieces, String words) {}

    private final Customers customers;
    private final RecordingMovements movements;
    private final PurchasingQueries purchasingQueries;

    @Inject
    TakingPartsBack(Customers customers, RecordingMovements movements, PurchasingQueries purchasingQueries) {
        this.customers = customers;
        this.movements = movements;
        this.purchasingQueries = purchasingQueries;
    }

    public List<Parcel> coming() {
        return customers.each(customer -> purchasingQueries.returnedParcels(customer));
    }

    /** The supplier needs the act {@code receive}. */
    public Recorded arrived(String parcel, Optional<PlaceInput> where) {
        List<Selection.Range> parts = customers.each(customer -> purchasingQueries.returnedItems(customer, parcel));
        return parts.isEmpty()
                ? new Recorded.NotRecorded(List.of(new Refusal("", "purchasing.no-parcel")))
                : movements.record(new ReceiveGoods(new Selection.OfRanges(parts), where));
    }
}
