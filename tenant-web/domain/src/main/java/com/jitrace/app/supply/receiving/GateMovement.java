package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.EventGoods;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A receipt or a return shipment that a gate may record. It is read before the gates are locked, because rules run outside transactions. */
record GateMovement(AuthorisableAct act, String region, EventGoods goods, List<GatePartFacts> parts) {

    /** @param brand the organisation's own party */
    Movement by(Party brand) {
        Set<ProductId> products =
                parts.stream().map(part -> part.item().product()).collect(Collectors.toSet());
        return Movement.of(
                Movement.Procedure.GATE,
                act,
                PlaceInput.read(region, ""),
                List.of(new SelectionBrandShare(brand, true, goods, products, parts.size())));
    }
}
