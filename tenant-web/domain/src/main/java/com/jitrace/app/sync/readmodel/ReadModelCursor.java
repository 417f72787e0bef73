package com.jitrace.app.sync.readmodel;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The last block that concerned this organisation and was projected; one row. */
@Entity
@Table(name = "rm_cursor")
public class ReadModelCursor {
    public static final int ONLY = 1;

    @Id
    private int id;

    private long height;
    private long blockTime;
    private long rightsHeight;

    protected ReadModelCursor() {}

    /** A copy that no session stores. */
    ReadModelCursor(long height, long blockTime, long rightsHeight) {
        this.height = height;
        this.blockTime = blockTime;
        this.rightsHeight = rightsHeight;
    }

    /** Height of the last projected block; 0 = none. */
    public long height() {
        return height;
    }

    /** Time of that block, milliseconds since 1970, UTC. */
    public long blockTime() {
        return blockTime;
    }

    public void moveTo(long newHeight, long newBlockTime) {
        if (newHeight <= height) {
            throw new IllegalStateException("block " + newHeight + " cannot follow block " + height);
        }
        height = newHeight;
        blockTime = newBlockTime;
    }

    /** Height of the last block that changed more than goods: a licence, authorisation, product, lot, batch or recall. */
    public long rightsHeight() {
        return rightsHeight;
    }

    /** Notes that the last block changed more than goods. */
    public void rightsChanged() {
        rightsHeight = height;
    }
}
