package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A batch of codes on the chain. */
@Entity
@Table(name = "rm_batch")
public class CertifiedBatch {
    @Id
    private String ref;

    private String brand;
    private String productId;
    private String licenceId;
    private int count;
    private long height;
    private long blockTime;
    private long leafIndex;

    @SuppressWarnings("NullAway.Init")
    protected CertifiedBatch() {}

    public CertifiedBatch(
            BatchRef ref,
            PartyId brand,
            ProductId productId,
            String licenceId,
            int count,
            long height,
            long blockTime,
            long leafIndex) {
        this.ref = ref.value();
        this.brand = brand.value();
        this.productId = productId.value();
        this.licenceId = licenceId;
        this.count = count;
        this.height = height;
        this.blockTime = blockTime;
        this.leafIndex = leafIndex;
    }

    public BatchRef ref() {
        return new BatchRef(ref);
    }

    public PartyId brand() {
        return new PartyId(brand);
    }

    public ProductId productId() {
        return new ProductId(productId);
    }

    public String licenceId() {
        return licenceId;
    }

    public int count() {
        return count;
    }

    public long height() {
        return height;
    }

    public long blockTime() {
        return blockTime;
    }

    /** Index of the issue entry in the log. */
    public long leafIndex() {
        return leafIndex;
    }
}
