package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Optional;

/** A production lot of one of this organisation's products; the chain has only a commitment to its number. */
@Entity
@Table(name = "rm_lot")
public class CertifiedLot {
    public static final QueryCache.Query<Optional<Long>> LEAF = new QueryCache.Query<>("rm_lot");

    @Id
    private String id;

    private String productId;
    private String commitment;
    private long leafIndex;

    @SuppressWarnings("NullAway.Init")
    protected CertifiedLot() {}

    public CertifiedLot(String id, ProductId productId, String commitment, long leafIndex) {
        this.id = id;
        this.productId = productId.value();
        this.commitment = commitment;
        this.leafIndex = leafIndex;
    }

    public String id() {
        return id;
    }

    public ProductId productId() {
        return new ProductId(productId);
    }

    public String commitment() {
        return commitment;
    }

    public long leafIndex() {
        return leafIndex;
    }
}
