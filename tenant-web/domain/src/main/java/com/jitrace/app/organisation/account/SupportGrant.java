package com.jitrace.app.organisation.account;

/**
 * A brand's permission for the operators to read its data.
 *
 * @param until milliseconds since 1970
 */
public record SupportGrant(String brand, String brandName, String grantedBy, long until) {}
