package com.jitrace.app.supply.consent;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * In the maker's log: a consent is new, or has a new state.
 *
 * @param change tells it from other changes
 * @param party the sender's at the customer
 * @param summary the names of product, sender and customer
 */
public record SupplyConsentChangedEvent(
        String change, String consent, String party, SupplyConsent.SupplyConsentState state, String summary)
        implements DomainEvent {
    public static final String TYPE = "supply.consent-changed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return change;
    }
}
