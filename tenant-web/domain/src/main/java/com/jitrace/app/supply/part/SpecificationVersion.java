package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;

/** One version of a part number's specification; versions never change. */
@Entity
@Table(name = "part_specification")
public class SpecificationVersion {
    /** The first version is 1. */
    @Embeddable
    public record Id(String productId, int version) implements Serializable {}

    @EmbeddedId
    private Id id;

    private String hash;
    private String content;
    private String writtenBy;
    private long writtenAt;

    @SuppressWarnings("NullAway.Init")
    protected SpecificationVersion() {}

    SpecificationVersion(Id id, Specification specification, String writtenBy, long writtenAt) {
        this.id = id;
        this.hash = specification.hash();
        this.content = specification.json().toString();
        this.writtenBy = writtenBy;
        this.writtenAt = writtenAt;
    }

    public ProductId productId() {
        return new ProductId(id.productId());
    }

    public int version() {
        return id.version();
    }

    /** SHA-256 of the canonical JSON, 64 hex digits; records of parts refer to it. */
    public String hash() {
        return hash;
    }

    public Specification specification() {
        return Specification.parse(CanonicalJson.parse(content.getBytes(StandardCharsets.UTF_8)));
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
