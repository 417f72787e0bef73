package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.ProductId;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A product that suppliers make as a part, and how it is traced. */
@Entity
@Table(name = "part_number")
public class PartNumber {
    @Id
    private String productId;

    @Enumerated(EnumType.STRING)
    private TracingMode tracing;

    private int version;
    private long changedAt;

    @SuppressWarnings("NullAway.Init")
    protected PartNumber() {}

    PartNumber(ProductId productId) {
        this.productId = productId.value();
        this.tracing = TracingMode.PIECE;
    }

    void specified(TracingMode newTracing, int newVersion, long now) {
        tracing = newTracing;
        version = newVersion;
        changedAt = now;
    }

    public ProductId productId() {
        return new ProductId(productId);
    }

    public TracingMode tracing() {
        return tracing;
    }

    /** The newest version of its specification; the first is 1. */
    public int version() {
        return version;
    }

    /** Milliseconds since 1970, UTC. */
    public long changedAt() {
        return changedAt;
    }
}
