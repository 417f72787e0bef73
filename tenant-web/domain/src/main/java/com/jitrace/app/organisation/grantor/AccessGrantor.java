package com.jitrace.app.organisation.grantor;

/**
 * Who gave a lasting access.
 *
 * @param generation of the account at that time
 * @param keyLine of the API key that was used; "" in the console
 */
public record AccessGrantor(String accountId, int generation, String keyLine) {
    /** Of a link that an earlier release made without storing its account. */
    boolean isUnknown() {
        return accountId.isEmpty();
    }
}
