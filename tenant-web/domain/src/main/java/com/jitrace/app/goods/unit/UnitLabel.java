package com.jitrace.app.goods.unit;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The number on a unit's label, for organisations that may see the unit. */
@Entity
@Table(name = "unit_label")
public class UnitLabel {
    @Id
    private String unitId;

    private String sscc;
    private long createdAt;

    @SuppressWarnings("NullAway.Init")
    protected UnitLabel() {}

    UnitLabel(String unitId, String sscc, long createdAt) {
        this.unitId = unitId;
        this.sscc = sscc;
        this.createdAt = createdAt;
    }

    public String unitId() {
        return unitId;
    }

    public String sscc() {
        return sscc;
    }

    public long createdAt() {
        return createdAt;
    }
}
