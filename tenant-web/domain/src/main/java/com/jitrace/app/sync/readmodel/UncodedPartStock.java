package com.jitrace.app.sync.readmodel;

import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;

/** How many pieces of a lot of counted parts a holder has. The row is deleted when none is left. */
@Entity
@Table(name = "rm_stock")
public class UncodedPartStock {
    /** @param holder a party, or an item ("ref/index") into which the pieces were built */
    @Embeddable
    public record Id(String lot, String holder) implements Serializable {}

    @EmbeddedId
    private Id id;

    private long qty;

    @SuppressWarnings("NullAway.Init")
    protected UncodedPartStock() {}

    public UncodedPartStock(Id id, long qty) {
        this.id = id;
        this.qty = qty;
    }

    public String lot() {
        return id.lot();
    }

    public String holder() {
        return id.holder();
    }

    /** Pieces; more than 0. */
    public long qty() {
        return qty;
    }

    /** Adds pieces, or removes them when negative; throws when fewer than none would be left. */
    public void add(long more) {
        if (qty + more < 0) {
            throw new IllegalStateException(qty + " of lot " + id.lot() + " at " + id.holder() + ", not " + -more);
        }
        qty += more;
    }
}
