package com.jitrace.app.organisation.session;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A session of a signed-in person; a row of the control database. */
@Entity
@Table(name = "kept_session")
public class UserSession {
    @Id
    private String secretHash;

    private String accountId;
    private int accountVersion;
    private long signedInAt;
    private long seenAt;

    @SuppressWarnings("NullAway.Init")
    protected UserSession() {}

    UserSession(String secretHash, UserSessionStore.Kept session) {
        this.secretHash = secretHash;
        this.accountId = session.accountId();
        this.accountVersion = session.accountVersion();
        this.signedInAt = session.signedInAt();
        this.seenAt = session.signedInAt();
    }

    UserSessionStore.Kept session() {
        return new UserSessionStore.Kept(accountId, accountVersion, signedInAt);
    }

    long seenAt() {
        return seenAt;
    }

    void seen(long now) {
        seenAt = now;
    }
}
