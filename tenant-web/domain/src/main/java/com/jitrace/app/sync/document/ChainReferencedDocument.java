package com.jitrace.app.sync.document;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A document to which an entry on the chain refers by its SHA-256. */
@Entity
@Table(name = "document")
public class ChainReferencedDocument {
    @Id
    private String hash;

    private String content;
    private long createdAt;

    @SuppressWarnings("NullAway.Init")
    protected ChainReferencedDocument() {}

    public String hash() {
        return hash;
    }

    /** Canonical JSON (RFC 8785). */
    public String content() {
        return content;
    }

    long createdAt() {
        return createdAt;
    }
}
