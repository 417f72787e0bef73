package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.session.RequestOrigin;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.DynamicUpdate;

/** A link for choosing a new password; only the SHA-256 of its token is stored. */
@Entity
@DynamicUpdate // a confirmation must not undo a simultaneous end
@Table(name = "password_link")
public class PasswordLink {
    @Id
    private String tokenHash;

    private String accountId;
    private int accountVersion;
    private String createdBy;
    private long createdAt;
    private long expiresAt;
    private long usedAt;
    private int unconfirmed;

    @SuppressWarnings("UnusedVariable") // read by SQL
    private String keyLine;

    @SuppressWarnings("NullAway.Init")
    protected PasswordLink() {}

    PasswordLink(String tokenHash, Account account, String createdBy, long createdAt, long expiresAt) {
        this.tokenHash = tokenHash;
        this.accountId = account.id();
        this.accountVersion = account.version();
        this.createdBy = createdBy;
        this.keyLine = RequestOrigin.current().keyLine();
        this.createdAt = createdAt;
        this.expiresAt = expiresAt;
    }

    String accountId() {
        return accountId;
    }

    String createdBy() {
        return createdBy;
    }

    /** Whether the link is valid for this account now. It becomes invalid by its use, and by any change of the account's permissions or password. */
    boolean opens(Account account, long now) {
        return unconfirmed == 0 && isCurrent(account, now);
    }

    boolean awaitsConfirmation(Account account, long now) {
        return unconfirmed == 1 && isCurrent(account, now);
    }

    void requireConfirmation() {
        unconfirmed = 1;
    }

    void confirm() {
        unconfirmed = 0;
    }

    private boolean isCurrent(Account account, long now) {
        return usedAt == 0
                && createdAt <= now
                && now < expiresAt
                && accountId.equals(account.id())
                && accountVersion == account.version()
                && !account.disabled();
    }

    void use(long at) {
        usedAt = at;
    }
}
