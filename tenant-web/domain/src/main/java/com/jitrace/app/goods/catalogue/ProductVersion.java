package com.jitrace.app.goods.catalogue;

import com.jitrace.chain.merkle.Hash;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** One version of a product's data: its author, its time, and the outbox row that sent it to the chain. */
@Entity
@Table(name = "product_version")
public class ProductVersion {
    /** The first version is 1. */
    @Embeddable
    public record Id(String productId, int version) implements Serializable {}

    @EmbeddedId
    private Id id;

    private String sheetHash;

    /** Names the document with all data, if some are not in the public sheet. Only queries read it. */
    @SuppressWarnings("UnusedVariable")
    private @Nullable String dataHash;

    private long outboxId;
    private String writtenBy;
    private long writtenAt;

    @SuppressWarnings("NullAway.Init")
    protected ProductVersion() {}

    ProductVersion(Id id, Product product, long outboxId, String writtenBy, long writtenAt) {
        this.id = id;
        this.sheetHash = product.sheetHash();
        ProductData data = product.sheet();
        this.dataHash = data.privateValues().isEmpty()
                ? null
                : Hash.over(data.json().canonical()).hex();
        this.outboxId = outboxId;
        this.writtenBy = writtenBy;
        this.writtenAt = writtenAt;
    }

    public int version() {
        return id.version();
    }

    /** SHA-256 of the canonical JSON, 64 hex digits; the JSON itself is stored as a document. */
    public String sheetHash() {
        return sheetHash;
    }

    public long outboxId() {
        return outboxId;
    }

    /** The author's name at that time. */
    public String writtenBy() {
        return writtenBy;
    }

    /** Milliseconds since 1970, UTC. */
    public long writtenAt() {
        return writtenAt;
    }
}
