package com.jitrace.app.organisation.idempotency;

import com.jitrace.app.organisation.tenancy.OrganisationId;

/**
 * A request with an idempotency key. Each account has keys of its own.
 *
 * @param hash SHA-256 in hex of method, path, query, content type and body
 */
public record IdempotentRequest(OrganisationId organisation, String accountId, String key, String hash) {
    public static final int KEY_CHARACTERS_MAX = 100;
}
