package com.jitrace.app.supply.gate;

import com.jitrace.app.identifier.ProductId;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;

/** A part number that a gate expects. */
@Entity
@Table(name = "receiving_gate_part")
public class GateExpectedPartNumber {
    /** The gate and the product. */
    @Embeddable
    public record Id(String gateId, String productId) implements Serializable {}

    @EmbeddedId
    private Id id;

    @SuppressWarnings("NullAway.Init")
    protected GateExpectedPartNumber() {}

    String gateId() {
        return id.gateId();
    }

    ProductId productId() {
        return new ProductId(id.productId());
    }
}
