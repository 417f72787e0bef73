package com.jitrace.app.organisation.tenancy;

/**
 * A brand to be admitted.
 *
 * @param name display name
 * @param domain validated domain
 * @param prefixes GS1 company prefixes, separated by blanks, whose licence the operators have seen
 * @param provedBy how the domain was validated
 * @param provedAt when, milliseconds since 1970, UTC
 */
public record NewBrand(String name, String domain, String prefixes, String provedBy, long provedAt) {}
