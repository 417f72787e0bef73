package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import java.util.List;
import java.util.Optional;

/**
 * What was read before the gate was locked.
 *
 * @param height of the read model from which all this comes
 * @param otherwise what the scanned text is when it names neither a part nor a unit
 * @param part the part of this organisation that was scanned, or none
 * @param unit if a unit's label was scanned that this organisation knows
 * @param receipt of the part or unit
 * @param lacksRecord whether its supplier's record may still come
 */
record SeenAtGate(
        long height,
        GateScanFacts otherwise,
        List<GatePartFacts> part,
        GatePartNumberCoverage expected,
        Optional<GateUnitFacts> unit,
        List<ProductId> products,
        Optional<GateMovement> receipt,
        boolean lacksRecord) {}
