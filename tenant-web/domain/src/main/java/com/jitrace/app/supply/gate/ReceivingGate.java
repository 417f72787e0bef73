package com.jitrace.app.supply.gate;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A place where a works receives parts. A transaction that decides locks the row, so that the gate's decisions have an order. */
@Entity
@Table(name = "receiving_gate")
public class ReceivingGate {
    /** Takes the place of the previous decision's hash in the first decision. */
    static final String NO_DOC = "0".repeat(64);

    @Id
    private String id;

    private String name;
    private String region;
    private String site;

    @Enumerated(EnumType.STRING)
    private SamplingPlan.Plan sampling;

    @Column(name = "sampling_n")
    private int samplingN;

    private String lastDoc;
    private long decisions;
    private String openedBy;
    private long openedAt;
    private long closedAt;

    @SuppressWarnings("NullAway.Init")
    protected ReceivingGate() {}

    public ReceivingGate(String id, GateSettingsInput wish, String openedBy, long openedAt) {
        this.id = id;
        change(wish);
        this.lastDoc = NO_DOC;
        this.openedBy = openedBy;
        this.openedAt = openedAt;
    }

    public String id() {
        return id;
    }

    public String name() {
        return name;
    }

    /** ISO 3166-2. */
    public String region() {
        return region;
    }

    /** Works, hall or dock, in words. */
    public String site() {
        return site;
    }

    public SamplingPlan sampling() {
        return new SamplingPlan(sampling, samplingN);
    }

    public String openedBy() {
        return openedBy;
    }

    public long openedAt() {
        return openedAt;
    }

    public boolean isClosed() {
        return closedAt > 0;
    }

    public final void change(GateSettingsInput wish) {
        name = wish.name();
        region = wish.region();
        site = wish.site();
        sampling = wish.sampling().plan();
        samplingN = wish.sampling().n();
    }

    public void close(long now) {
        closedAt = now;
    }

    public void reopen() {
        closedAt = 0;
    }

    /** SHA-256 of the last decision's document. */
    public String lastDoc() {
        return lastDoc;
    }

    /** The number of decisions so far. */
    public long decisions() {
        return decisions;
    }

    public void decided(String doc) {
        lastDoc = doc;
        decisions++;
    }
}
