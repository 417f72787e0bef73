package com.jitrace.app.organisation.account;

/**
 * The present permissions of an account.
 *
 * @param version increases whenever they change; a session that began with another version ends
 */
public record AccountPermissions(SignedInUser who, int version) {}
