package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.Goods;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** A receipt or a return shipment that a gate may record. It is read before the gates are locked, because rules run outside transactions. */
record GateMovement(Act act, String region, Goods goods, List<KnownPart> parts) {

    /** Empty when there is no such gate or nothing to move. */
    static Optional<GateMovement> at(Session session, String gate, Act act, Goods goods, List<KnownPart> parts) {
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(session.find(ReceivingGate.class, Sql.ascii(gate)))
                        .map(found -> new GateMovement(act, found.region(), goods, parts));
    }

    /** @param brand the organisation's own party */
    Movement by(Party brand) {
        Set<String> products = parts.stream().map(part -> part.item().product()).collect(Collectors.toSet());
        return Movement.of(
                Movement.Procedure.GATE,
                act,
                PlaceInput.read(region, ""),
                List.of(new BrandShare(brand, true, goods, products, parts.size())));
    }
}
