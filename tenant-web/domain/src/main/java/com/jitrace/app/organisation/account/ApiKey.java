package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.session.RequestOrigin;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/** An API key, of which only the SHA-256 is stored; a row of the control database. */
@Entity
@Table(name = "api_key")
public class ApiKey {
    @Id
    private String hash;

    private String id;
    private String accountId;
    private String keyLine;
    private String makerLine;
    private String label;
    private long createdAt;
    private long expiresAt;
    private String scopes;
    private long revokedAt;
    private long usedAt;
    private long replacedAt;
    private long suspendedAt;
    private String successor = "";

    @SuppressWarnings("NullAway.Init")
    protected ApiKey() {}

    ApiKey(String hash, String id, String accountId, ApiKeySettings wish, long createdAt) {
        this.hash = hash;
        this.id = id;
        this.keyLine = id;
        this.makerLine = RequestOrigin.current().keyLine();
        this.accountId = accountId;
        this.label = wish.label();
        this.createdAt = createdAt;
        this.expiresAt = createdAt + wish.validFor().toMillis();
        this.scopes = wish.scopes().stream().map(ApiKeyScope::name).sorted().collect(Collectors.joining(" "));
    }

    String accountId() {
        return accountId;
    }

    String label() {
        return label;
    }

    boolean validAt(long time) {
        return createdAt <= time && time < expiresAt && revokedAt == 0 && suspendedAt == 0;
    }

    /** Whether it lacks only an administrator's confirmation after a restore. */
    boolean isSuspendedAt(long time) {
        return suspendedAt > 0 && time < expiresAt && revokedAt == 0;
    }

    String id() {
        return id;
    }

    long expiresAt() {
        return expiresAt;
    }

    boolean revoked() {
        return revokedAt > 0;
    }

    Set<ApiKeyScope> scopes() {
        return Arrays.stream(scopes.split(" ")).map(ApiKeyScope::valueOf).collect(Collectors.toSet());
    }

    void revoke(long at) {
        revokedAt = at;
    }

    String hash() {
        return hash;
    }

    long usedAt() {
        return usedAt;
    }

    void succeededBy(ApiKey next) {
        successor = next.id;
        next.keyLine = keyLine;
        if (next.makerLine.isEmpty() || next.makerLine.equals(keyLine)) {
            next.makerLine = makerLine;
        }
    }

    /** The id that it shares with its successors. */
    String keyLine() {
        return keyLine;
    }

    boolean wasMadeWith(ApiKey other) {
        return makerLine.equals(other.keyLine);
    }

    boolean replaced() {
        return replacedAt > 0;
    }

    /** Lets this key end after the overlap at the latest, and returns the settings of its successor. */
    ApiKeySettings replace(long now, Duration overlap) {
        ApiKeySettings same = new ApiKeySettings(label, scopes(), Duration.ofMillis(expiresAt - createdAt));
        replacedAt = now;
        expiresAt = Math.min(expiresAt, now + overlap.toMillis());
        return same;
    }
}
