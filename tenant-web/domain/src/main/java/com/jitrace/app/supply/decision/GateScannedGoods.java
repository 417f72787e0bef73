package com.jitrace.app.supply.decision;

import com.jitrace.chain.entry.EventGoods;

/** A part or unit at the gate that this organisation knows. */
public sealed interface GateScannedGoods permits GatePartItem, GatePartUnit {
    /** The goods in the form that entries use. */
    EventGoods goods();
}
