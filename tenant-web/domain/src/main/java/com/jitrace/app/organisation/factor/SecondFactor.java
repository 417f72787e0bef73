package com.jitrace.app.organisation.factor;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A second factor of an account; a row of the control database. */
@Entity
@Table(name = "factor")
public class SecondFactor {
    public enum Kind {
        PASSKEY,
        APP,
        RECOVERY
    }

    static final int LABEL_CHARACTERS_MAX = 60;

    @Id
    private String id;

    private String accountId;

    @Enumerated(EnumType.STRING)
    private Kind kind;

    private String label;
    private String material;
    private long lastStep;
    private long signatures;
    private long usedAt;

    @SuppressWarnings("NullAway.Init")
    protected SecondFactor() {}

    SecondFactor(String id, String accountId, Kind kind, String label, String material) {
        this.id = id;
        this.accountId = accountId;
        this.kind = kind;
        this.label = label;
        this.material = material;
    }

    public String id() {
        return id;
    }

    public Kind kind() {
        return kind;
    }

    public String label() {
        return label;
    }

    public long usedAt() {
        return usedAt;
    }

    String accountId() {
        return accountId;
    }

    String material() {
        return material;
    }

    /** A passkey's own count of its signatures; one that falls betrays a copy. */
    long signatures() {
        return signatures;
    }

    void counted(long count) {
        signatures = count;
    }

    /**
     * False when this answer or a later one was used before.
     *
     * @param step the time step of an app's code, or the time of a passkey's challenge
     */
    boolean use(long step, long now) {
        if (step <= lastStep) {
            return false;
        }
        lastStep = step;
        usedAt = now;
        return true;
    }
}
