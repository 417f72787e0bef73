package com.jitrace.app.organisation.partner;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A partner in a brand's own directory, which is the only place with the names of partners' parties. */
@Entity
@Table(name = "partner")
public class Partner {
    @Id
    private String partyId;

    private String name;
    private String parent;
    private long createdAt;

    @SuppressWarnings("NullAway.Init")
    protected Partner() {}

    Partner(String partyId, String name, String parent, long createdAt) {
        this.parent = parent;
        this.partyId = partyId;
        this.name = name;
        this.createdAt = createdAt;
    }

    public String partyId() {
        return partyId;
    }

    public String name() {
        return name;
    }

    /** The party of the partner that admitted it; "" when the brand or the operators did. */
    public String parent() {
        return parent;
    }

    public long createdAt() {
        return createdAt;
    }
}
