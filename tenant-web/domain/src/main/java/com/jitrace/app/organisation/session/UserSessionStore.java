package com.jitrace.app.organisation.session;

import java.time.Duration;
import java.util.Optional;

/**
 * Sessions of signed-in people, known by the SHA-256 of the secret in their cookie. They let another web node, or this one after a restart, go on
 * with a session that it does not have.
 */
public interface UserSessionStore {
    /** A session ends when it was not used for so long. */
    Duration IDLE_MAX = Duration.ofMinutes(30);

    /** A session ends so long after the sign-in. */
    Duration ABSOLUTE_MAX = Duration.ofHours(12);

    /**
     * @param accountVersion of the permissions with which it began
     * @param signedInAt milliseconds since 1970, UTC
     */
    record Kept(String accountId, int accountVersion, long signedInAt) {}

    /** @param secretHash 64 hex digits */
    void keep(String secretHash, Kept session);

    /** Empty when there is none, or when it was idle for too long. */
    Optional<Kept> find(String secretHash);

    /** The session was used now; false when it was ended, perhaps on another web node. */
    boolean seen(String secretHash);

    void end(String secretHash);
}
