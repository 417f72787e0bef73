package com.jitrace.app.supply.assembly;

import com.jitrace.app.identifier.ProductId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** One version of the bill of material of a product. */
@Entity
@Table(name = "bill_of_material")
public class BillOfMaterial {
    @Id
    private String id;

    private String productId;
    private int version;
    private String createdBy;
    private long createdAt;

    @SuppressWarnings("NullAway.Init")
    protected BillOfMaterial() {}

    BillOfMaterial(String id, ProductId productId, int version, String createdBy, long createdAt) {
        this.id = id;
        this.productId = productId.value();
        this.version = version;
        this.createdBy = createdBy;
        this.createdAt = createdAt;
    }

    String id() {
        return id;
    }

    public ProductId productId() {
        return new ProductId(productId);
    }

    /** The first version is 1. */
    public int version() {
        return version;
    }

    /** Milliseconds since 1970, UTC. */
    public long createdAt() {
        return createdAt;
    }
}
