package com.jitrace.app.organisation.link;

/**
 * A stored link. Times are milliseconds since 1970.
 *
 * @param hash the SHA-256 of its secret
 * @param subject the id of what it opens
 * @param detail what else its handler must know, or ""
 * @param accountId with the next two, its grantor; "" if it has none
 * @param pending whether it waits for a second person's confirmation
 */
public record SecretLink(
        String hash,
        SecretLinkPurpose purpose,
        String subject,
        String detail,
        String accountId,
        int generation,
        String keyLine,
        long expiresAt,
        boolean pending) {}
