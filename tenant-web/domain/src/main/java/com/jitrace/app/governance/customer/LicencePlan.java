package com.jitrace.app.governance.customer;

/**
 * A licence that the operators offer.
 *
 * @param price text for people, or ""
 */
public record LicencePlan(String id, String name, long codes, int days, String price) {}
