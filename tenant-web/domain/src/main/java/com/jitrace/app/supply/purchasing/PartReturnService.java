package com.jitrace.app.supply.purchasing;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.SupplierManufacturerAccessService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Shows a supplier the parts that gates sent back, and records their arrival, with which custody returns to it. */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class PartReturnService {
    /**
     * What one decision sent back.
     *
     * @param id of the decision
     * @param words the manufacturer's reason
     */
    public record Parcel(String id, String customer, String part, String label, int pieces, String words) {}

    private final SupplierManufacturerAccessService supplierManufacturerAccessService;
    private final MovementService movementService;
    private final ReturnedPartQueries returnedPartQueries;

    @Inject
    PartReturnService(
            SupplierManufacturerAccessService supplierManufacturerAccessService,
            MovementService movementService,
            ReturnedPartQueries returnedPartQueries) {
        this.supplierManufacturerAccessService = supplierManufacturerAccessService;
        this.movementService = movementService;
        this.returnedPartQueries = returnedPartQueries;
    }

    public List<Parcel> coming() {
        return supplierManufacturerAccessService.each(customer -> returnedPartQueries.returnedParcels(customer));
    }

    /** The supplier needs the act {@code receive}. */
    public RecordingResult arrived(String parcel, Optional<PlaceInput> where) {
        List<GoodsSelection.Range> parts =
                supplierManufacturerAccessService.each(customer -> returnedPartQueries.returnedItems(customer, parcel));
        return parts.isEmpty()
                ? new RecordingResult.NotRecorded(List.of(new MovementRefusal("", "purchasing.no-parcel")))
                : movementService.record(new ReceiveGoodsCommand(new GoodsSelection.OfRanges(parts), where));
    }
}
