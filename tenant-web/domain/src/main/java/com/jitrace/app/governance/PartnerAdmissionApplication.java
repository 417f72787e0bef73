package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.SignedInUser;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A brand's request to admit an organisation as its partner. */
@Entity
@Table(name = "partner_request")
public class PartnerAdmissionApplication {
    public enum State {
        OPEN,
        PROPOSED,
        ADMITTED
    }

    @Id
    private String id;

    private String brandId;
    private String partnerId;

    @Enumerated(EnumType.STRING)
    private State state;

    private String askedBy;
    private String createdBy;
    private long createdAt;

    @SuppressWarnings("NullAway.Init")
    protected PartnerAdmissionApplication() {}

    PartnerAdmissionApplication(String id, String brandId, String partnerId, SignedInUser asker, long createdAt) {
        this.id = id;
        this.brandId = brandId;
        this.partnerId = partnerId;
        this.state = State.OPEN;
        this.askedBy = asker.organisationId();
        this.createdBy = asker.accountId();
        this.createdAt = createdAt;
    }

    String id() {
        return id;
    }

    String brandId() {
        return brandId;
    }

    String partnerId() {
        return partnerId;
    }

    State state() {
        return state;
    }

    /** The brand or the distributor that asked. */
    String askedBy() {
        return askedBy.isEmpty() ? brandId : askedBy;
    }

    String createdBy() {
        return createdBy;
    }

    long createdAt() {
        return createdAt;
    }

    void moveTo(State next) {
        state = next;
    }
}
