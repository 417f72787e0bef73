package com.jitrace.app.goods.movement.step;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.chain.entry.BatchItems;
import java.util.List;

/** The customer's side of an {@link MovementAction.Supply}, whose own entry only sells the goods. */
public interface ManufacturerSupplyPort {
    /** Whether the manufacturer of this partner has approved any goods of another brand from it. */
    boolean hasApprovedSources(Party supplier);

    /** Call it outside transactions. */
    List<MovementRefusal> refusals(MovementAction.Supply supply, PlaceInput where, List<BatchItems> items);

    /** @param sale the rows of the outbox that this transaction has written */
    void begin(MovementAction.Supply supply, PlaceInput where, List<BatchItems> items, List<Long> sale);
}
