package com.jitrace.app.governance.customer;

/**
 * A brand's request for a further licence; it has at most one.
 *
 * @param plan the id of the plan, or ""
 * @param askedAt milliseconds since 1970
 * @param proposed whether a licence was proposed since, and neither declined nor left to expire
 */
public record PendingLicenceRequest(
        String brand,
        String brandName,
        String plan,
        long codes,
        int days,
        String askedBy,
        long askedAt,
        boolean proposed) {}
