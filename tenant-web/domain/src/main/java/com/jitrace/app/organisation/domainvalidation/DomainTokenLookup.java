package com.jitrace.app.organisation.domainvalidation;

import java.util.Optional;

/**
 * Validates domains: finds the token that the owner of a domain published. It never throws because of another server's answer, and its time and
 * number of bytes are limited.
 */
public interface DomainTokenLookup {
    enum Found {
        /** TXT record of _jitrace.DOMAIN. */
        DNS,
        /** https://DOMAIN/.well-known/jitrace.txt. */
        HTTPS,
        /** domain-proofs.csv in the data folder; only for demo installations on a loopback address. */
        FILE
    }

    /** Where this token is published for this domain; empty when it was not found. */
    Optional<Found> look(String domain, String token);
}
