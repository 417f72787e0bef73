package com.jitrace.app.organisation.feature;

/** Something that not every brand works with. */
public enum OptionalBrandFeature {
    PRODUCTS,
    LOTS,
    ATTACHMENTS,
    PASSPORTS,
    AFTER_SALES,
    SERVICE_BOOK,
    PRINT_ORDERS,
    TAGS,
    OWN_KEY,
    UNITS,
    SHIPMENTS,
    DESPATCHES,
    TRANSPORTS,
    SITES,
    MARKS,
    RECOVERIES,
    DISPUTES,
    QUALITY_NOTICES,
    PACKS,
    THRESHOLDS,
    ROUTES
}
