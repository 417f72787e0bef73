package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.PartyId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.Nullable;

/** A party whose entry is on the chain. */
@Entity
@Table(name = "rm_party")
public class CertifiedParty {
    @Id
    private String id;

    private String kind;
    private @Nullable String name;
    private long height;

    @SuppressWarnings("NullAway.Init")
    protected CertifiedParty() {}

    public CertifiedParty(PartyId id, String kind, @Nullable String name, long height) {
        this.id = id.value();
        this.kind = kind;
        this.name = name;
        this.height = height;
    }

    public String id() {
        return id;
    }

    public String kind() {
        return kind;
    }

    /** The name in clear text, which the chain has only for brands; otherwise "". */
    public String name() {
        return name == null ? "" : name;
    }

    public long height() {
        return height;
    }
}
