package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * Something about a brand's contract that people should be notified of. It is published in the brand's database.
 *
 * @param kind and {@code argument} as in {@link NewNotification}
 * @param page of the console, like "licence"
 * @param forOperators whether they are notified instead of the brand's administrators
 */
public record BrandContractNewsEvent(String key, String kind, String argument, String page, boolean forOperators)
        implements DomainEvent {
    static final String TYPE = PRIVATE + "customer.news";

    public static BrandContractNewsEvent toBrand(String key, String kind, String argument) {
        return new BrandContractNewsEvent(key, kind, argument, "licence", false);
    }

    public static BrandContractNewsEvent toOperators(String key, String kind, String argument) {
        return new BrandContractNewsEvent(key, kind, argument, "customers", true);
    }

    @Override
    public String type() {
        return TYPE;
    }
}
