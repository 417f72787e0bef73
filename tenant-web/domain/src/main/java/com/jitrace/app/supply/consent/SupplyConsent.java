package com.jitrace.app.supply.consent;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.credential.SecretTokens;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A maker's decision on one product, sender and customer. The party is the sender's at the customer, so it names both. */
@Entity
@Table(name = "supply_consent")
public class SupplyConsent {
    /** The REST API uses the names. */
    public enum SupplyConsentState {
        REQUESTED,
        /** It was supplied before consent was needed, and goes on until the maker decides. */
        UNCONFIRMED,
        ALLOWED,
        ENDED,
        /** Ended, and what was supplied no longer counts as supplied. */
        VOIDED;

        public boolean permitsSupplies() {
            return this == UNCONFIRMED || this == ALLOWED;
        }

        public boolean hasEnded() {
            return this == ENDED || this == VOIDED;
        }
    }

    @Id
    private String id;

    private String party;
    private String productId;

    @Enumerated(EnumType.STRING)
    private SupplyConsentState state;

    private String approval;
    private boolean supplied;
    private long changedAt;
    private long recalledAt;

    @SuppressWarnings("NullAway.Init")
    protected SupplyConsent() {}

    /** The migration computes the same. */
    static String idOf(PartyId party, ProductId productId) {
        return SecretTokens.sha256(party.value() + productId).substring(0, 32);
    }

    /** Only the newest request can be approved. */
    void await(String request) {
        approval = request;
    }

    void change(SupplyConsentState next, long now) {
        state = next;
        approval = "";
        if (next == SupplyConsentState.VOIDED) {
            supplied = false;
            recalledAt = 0;
        }
        changedAt = now;
    }

    void markSupplied() {
        supplied = true;
    }

    void markRecalled(long at) {
        supplied = true;
        recalledAt = Math.max(recalledAt, at);
    }

    public String getId() {
        return id;
    }

    public PartyId getParty() {
        return new PartyId(party);
    }

    public ProductId getProductId() {
        return new ProductId(productId);
    }

    public SupplyConsentState getState() {
        return state;
    }

    /** The newest request for approval, which may have been declined; "" if there is none. */
    String getApproval() {
        return approval;
    }

    /** Whether there is a supply that can be voided. */
    public boolean isSupplied() {
        return supplied;
    }

    /** Milliseconds since 1970. */
    public long getChangedAt() {
        return changedAt;
    }

    /** When the customer, or one of its own, last recalled supplied items; 0 if never, or if that supply was voided. */
    public long getRecalledAt() {
        return recalledAt;
    }
}
