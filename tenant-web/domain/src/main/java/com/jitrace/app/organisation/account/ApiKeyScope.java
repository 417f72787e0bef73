package com.jitrace.app.organisation.account;

/** The purposes of an API key; its account's roles limit it too. */
public enum ApiKeyScope {
    /** Everything that the account may do. */
    ALL,
    /** Reading without any change. */
    READ,
    /** Products and their data. */
    CATALOGUE,
    /** Ordering codes, lists of codes, jobs. */
    CODES,
    /** Releases, shipments, receipts, sales and the other movements. */
    CAPTURE,
    /** Partners and their authorisations. */
    PARTNERS,
    /** Connections to other systems: webhooks, routes, EPCIS queries and subscriptions. */
    EXCHANGE
}
