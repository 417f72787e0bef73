package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.PartyId;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;

/** A step in the history of a unit, with the unit's custody before it. */
@Entity
@Table(name = "rm_unit_event")
public class UnitHistoryStep {
    /** Index of the entry in the log, and the unit. */
    @Embeddable
    public record Id(long leafIndex, String unit) implements Serializable {}

    @EmbeddedId
    private Id id;

    private String act;
    private String author;
    private String toParty;
    private String entry;
    private long blockTime;
    private String priorCustodian;
    private String priorAddressee;
    private String priorPlace;

    @SuppressWarnings("NullAway.Init")
    protected UnitHistoryStep() {}

    public UnitHistoryStep(Id id, String act, PartyId author, PartyId toParty, PackedUnit found) {
        this.id = id;
        this.act = act;
        this.author = author.value();
        this.toParty = toParty.value();
        this.entry = "";
        this.priorCustodian = found.custody().custodian().value();
        this.priorAddressee = found.custody().addressee().value();
        this.priorPlace = found.custody().place();
    }

    public UnitHistoryStep of(String name, long inBlockTime) {
        entry = name;
        blockTime = inBlockTime;
        return this;
    }

    public long leafIndex() {
        return id.leafIndex();
    }

    public String unit() {
        return id.unit();
    }

    public String act() {
        return act;
    }

    public PartyId author() {
        return new PartyId(author);
    }

    public PartyId toParty() {
        return new PartyId(toParty);
    }

    public String entry() {
        return entry;
    }

    public long blockTime() {
        return blockTime;
    }

    public ItemState.Custody prior() {
        return new ItemState.Custody(new PartyId(priorCustodian), new PartyId(priorAddressee), priorPlace);
    }
}
