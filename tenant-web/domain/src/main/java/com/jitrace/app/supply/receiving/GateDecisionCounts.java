package com.jitrace.app.supply.receiving;

import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;

/** How many parts of a part number a gate has let in, for measuring every n-th. */
@Entity
@Table(name = "receiving_gate_count")
public class GateDecisionCounts {
    @Embeddable
    public record Id(String gateId, String productId) implements Serializable {}

    @EmbeddedId
    private Id id;

    private long judged;

    @SuppressWarnings("NullAway.Init")
    protected GateDecisionCounts() {}

    long judged() {
        return judged;
    }
}
