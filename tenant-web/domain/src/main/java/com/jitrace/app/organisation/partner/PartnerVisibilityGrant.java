package com.jitrace.app.organisation.partner;

import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;

/** A brand lets one of its partners see another one as an addressee. */
@Entity
@Table(name = "partner_addressee")
public class PartnerVisibilityGrant {
    /** The partner, and the one that it can see; both as party ids. */
    @Embeddable
    public record Id(String partyId, String seesPartyId) implements Serializable {}

    @EmbeddedId
    private Id id;

    private long createdAt;

    @SuppressWarnings("NullAway.Init")
    protected PartnerVisibilityGrant() {}

    public PartnerVisibilityGrant(Id id, long createdAt) {
        this.id = id;
        this.createdAt = createdAt;
    }

    long createdAt() {
        return createdAt;
    }
}
