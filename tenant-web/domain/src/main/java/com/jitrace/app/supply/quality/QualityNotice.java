package com.jitrace.app.supply.quality;

import com.jitrace.app.identifier.PartyId;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/**
 * A quality notice about faulty goods. A supplier's own copy has the state GIVEN. At the manufacturer that received or wrote it, it goes from OPEN
 * through HELD and RECALL_ASKED to CLOSED; a step may be left out, and only the hold can be undone.
 */
@Entity
@Table(name = "quality_notice")
public class QualityNotice {
    public enum State {
        /** Created by this organisation for its manufacturers, which handle it. */
        GIVEN,
        OPEN,
        HELD,
        RECALL_ASKED,
        CLOSED
    }

    @Id
    private String id;

    private String fromParty;
    private String about;
    private String lot;
    private String words;
    private String remedy;

    @Enumerated(EnumType.STRING)
    private FaultSeverity severity;

    @Enumerated(EnumType.STRING)
    private State state;

    private String writtenByName;
    private long writtenAt;
    private long enteredAt;
    private long heldAt;
    private String source = "";
    private String cause = "";
    private long endedAt;
    private boolean warnsCustomers;
    private String customerWords = "";

    @SuppressWarnings("NullAway.Init")
    protected QualityNotice() {}

    /** A new notice of this organisation, for itself or for others. */
    QualityNotice(String id, String about, String lot, DefectAndRemedyText finding, String byName, long now) {
        this.id = id;
        this.fromParty = "";
        this.about = about;
        this.lot = lot;
        this.words = finding.words();
        this.remedy = finding.remedy();
        this.severity = finding.severity();
        this.state = State.OPEN;
        this.warnsCustomers = severity == FaultSeverity.CRITICAL;
        this.writtenByName = byName;
        this.writtenAt = now;
        this.enteredAt = now;
    }

    /** Marks it as a notice that others handle. */
    QualityNotice given() {
        state = State.GIVEN;
        warnsCustomers = false;
        return this;
    }

    /** The copy for another organisation, with another id, from the party as which this organisation works for it, and without the author's name. */
    QualityNotice told(String otherId, PartyId party, long now) {
        QualityNotice told = new QualityNotice(otherId, about, "", finding(), "", now);
        told.fromParty = party.value();
        told.writtenAt = writtenAt;
        return told;
    }

    /** 32 hex digits; every organisation that has the notice has its own id for it. */
    public String id() {
        return id;
    }

    /** The supplier's party, or "" when this organisation wrote it. */
    public PartyId fromParty() {
        return new PartyId(fromParty);
    }

    /** The goods as the author named them. */
    public String about() {
        return about;
    }

    String lot() {
        return lot;
    }

    /** Goods were added, so from now on it covers a list of items and no lot as a whole. */
    void widen() {
        expect(isOpen());
        lot = "";
    }

    public DefectAndRemedyText finding() {
        return new DefectAndRemedyText(words, remedy, severity);
    }

    public State state() {
        return state;
    }

    /** The author's name, or "" when the notice came from another organisation. */
    public String writtenByName() {
        return writtenByName;
    }

    /** Milliseconds since 1970, UTC. */
    public long writtenAt() {
        return writtenAt;
    }

    /** When it was stored in this organisation's database, milliseconds since 1970, UTC. */
    public long enteredAt() {
        return enteredAt;
    }

    /** Whether its goods were held back because of it. */
    public boolean isHeld() {
        return heldAt > 0;
    }

    /** Whether its goods can still be held back. */
    public boolean isHoldable() {
        return isOpen() && !isHeld();
    }

    /** Whether this organisation can still handle it. */
    public boolean isOpen() {
        return state != State.GIVEN && state != State.CLOSED;
    }

    /** Marks it as the warning of a maker whose goods came under their own codes, from this supplier. */
    QualityNotice passedOn(PartyId party, String sourceHash, String causeHash) {
        fromParty = party.value();
        source = sourceHash;
        cause = causeHash;
        return this;
    }

    String cause() {
        return cause;
    }

    void reword(DefectAndRemedyText finding) {
        words = finding.words();
        remedy = finding.remedy();
    }

    void end(long now) {
        endedAt = now;
        warnsCustomers = false;
    }

    /** When its cause ended at the supplier, or the goods went back; 0 while it stands. */
    public long endedAt() {
        return endedAt;
    }

    /** Whether manufacturers that were supplied with its goods, or with items around them, are warned. Closing it does not change that. */
    public boolean warnsCustomers() {
        return warnsCustomers;
    }

    /** What a person wrote for them, or "". */
    public String customerWords() {
        return customerWords;
    }

    /** Only its maker can take a critical warning back. */
    public boolean canBeCleared() {
        return warnsCustomers && (source.isEmpty() || severity != FaultSeverity.CRITICAL);
    }

    /** @param text "" for the all-clear */
    void tellCustomers(String text) {
        warnsCustomers = !text.isEmpty();
        customerWords = text;
    }

    void held(long now) {
        expect(isHoldable());
        heldAt = now;
        if (state == State.OPEN) {
            state = State.HELD;
        }
    }

    void holdLifted() {
        heldAt = 0;
        if (state == State.HELD) {
            state = State.OPEN;
        }
    }

    void recallAsked() {
        expect(isOpen());
        state = State.RECALL_ASKED;
    }

    void closed() {
        expect(isOpen());
        state = State.CLOSED;
    }

    private void expect(boolean allowed) {
        if (!allowed) {
            throw new IllegalStateException("notice " + id + " is " + state + (isHeld() ? " and held" : ""));
        }
    }
}
