package com.jitrace.app.organisation.key;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The organisation's own key, wrapped with the key-encryption key; one row. */
@Entity
@Table(name = "organisation_key")
public class OrganisationEncryptionKey {
    static final int ONLY = 1;

    @Id
    private int id;

    private byte[] wrapped;
    private long createdAt;

    @SuppressWarnings("NullAway.Init")
    protected OrganisationEncryptionKey() {}

    OrganisationEncryptionKey(byte[] wrapped, long createdAt) {
        this.id = ONLY;
        this.wrapped = wrapped;
        this.createdAt = createdAt;
    }

    byte[] wrapped() {
        return wrapped;
    }

    long createdAt() {
        return createdAt;
    }
}
