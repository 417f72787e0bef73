package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.PartyId;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;

/** A movement of counted parts of a lot: from outside, to outside, between parties, or into an item or out of it. */
@Entity
@Table(name = "rm_stock_event")
public class CountedPartsMovement {
    /** Index of the entry in the log, and the lot. */
    @Embeddable
    public record Id(long leafIndex, String lot) implements Serializable {}

    /**
     * A number of pieces that went from one holder to another.
     *
     * @param from a party, an item ("ref/index"), or "" for parts that came from outside
     * @param to a party, an item, or "" for parts that left
     */
    public record Flow(String from, String to, long qty) {}

    @EmbeddedId
    private Id id;

    private String act;
    private String author;
    private String fromHolder;
    private String toHolder;
    private long qty;
    private String region;
    private long blockTime;

    @SuppressWarnings("NullAway.Init")
    protected CountedPartsMovement() {}

    public CountedPartsMovement(Id id, String act, PartyId author, Flow flow, String region, long blockTime) {
        this.id = id;
        this.act = act;
        this.author = author.value();
        this.fromHolder = flow.from();
        this.toHolder = flow.to();
        this.qty = flow.qty();
        this.region = region;
        this.blockTime = blockTime;
    }

    public long leafIndex() {
        return id.leafIndex();
    }

    public String lot() {
        return id.lot();
    }

    /** stock, assemble or disassemble. */
    public String act() {
        return act;
    }

    public PartyId author() {
        return new PartyId(author);
    }

    public Flow flow() {
        return new Flow(fromHolder, toHolder, qty);
    }

    /** ISO 3166-2 region, or "". */
    public String region() {
        return region;
    }

    /** Milliseconds since 1970, UTC. */
    public long blockTime() {
        return blockTime;
    }
}
