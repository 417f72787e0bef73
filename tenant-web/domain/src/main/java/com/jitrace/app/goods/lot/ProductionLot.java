package com.jitrace.app.goods.lot;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.document.CanonicalValueJson;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The printed label of a lot, and the random id that represents it on the chain. */
@Entity
@Table(name = "production_lot")
public class ProductionLot {
    @Id
    private String id;

    private String productId;
    private String label;
    private long createdAt;
    private String madeOn = "";
    private String expiresOn = "";
    private String bestBefore = "";
    private @Nullable String attributes;

    @SuppressWarnings("NullAway.Init")
    protected ProductionLot() {}

    ProductionLot(String id, ProductId productId, String label, long createdAt) {
        this.id = id;
        this.productId = productId.value();
        this.label = label;
        this.createdAt = createdAt;
    }

    public String id() {
        return id;
    }

    public ProductId productId() {
        return new ProductId(productId);
    }

    public String label() {
        return label;
    }

    public LotDates days() {
        return LotDates.of(madeOn, expiresOn, bestBefore);
    }

    void date(LotDates days) {
        madeOn = LotDates.text(days.made());
        expiresOn = LotDates.text(days.expires());
        bestBefore = LotDates.text(days.bestBefore());
    }

    /** By {@code pack.attribute}. */
    public Map<String, String> attributes() {
        return CanonicalValueJson.read(attributes);
    }

    void describe(Map<String, String> values) {
        attributes = CanonicalValueJson.json(values).toString();
    }

    public long createdAt() {
        return createdAt;
    }
}
