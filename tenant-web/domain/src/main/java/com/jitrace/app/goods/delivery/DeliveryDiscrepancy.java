package com.jitrace.app.goods.delivery;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A difference found in a delivery, and what was decided about it. */
@Entity
@Table(name = "discrepancy")
public class DeliveryDiscrepancy {
    @Id
    private String id;

    private String kind;
    private String subject;
    private int items;
    private String decided;
    private String createdBy;
    private long createdAt;

    @SuppressWarnings("NullAway.Init")
    protected DeliveryDiscrepancy() {}

    DeliveryDiscrepancy(
            String id, DeliveryComparison.Difference difference, String decided, String createdBy, long createdAt) {
        this.id = id;
        this.kind = difference.kind().name();
        this.subject = difference.subject();
        this.items = difference.items();
        this.decided = decided;
        this.createdBy = createdBy;
        this.createdAt = createdAt;
    }

    public String id() {
        return id;
    }

    /** Name of a {@link DeliveryComparison.Kind}. */
    public String kind() {
        return kind;
    }

    /** The code, or the batch and its items. */
    public String subject() {
        return subject;
    }

    public int items() {
        return items;
    }

    /** noted or observed. */
    public String decided() {
        return decided;
    }

    public String createdBy() {
        return createdBy;
    }

    public long createdAt() {
        return createdAt;
    }
}
