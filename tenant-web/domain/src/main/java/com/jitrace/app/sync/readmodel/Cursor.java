package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.Session;

/** The last block that concerned this organisation and was projected; one row. */
@Entity
@Table(name = "rm_cursor")
public class Cursor {
    public static final int ONLY = 1;

    @Id
    private int id;

    private long height;
    private long blockTime;
    private long rightsHeight;

    protected Cursor() {}

    /** A copy that no session stores. */
    Cursor(long height, long blockTime, long rightsHeight) {
        this.height = height;
        this.blockTime = blockTime;
        this.rightsHeight = rightsHeight;
    }

    public static Cursor read(Session session) {
        return Sql.of("SELECT height, block_time, rights_height FROM rm_cursor WHERE id = ?", ONLY)
                .list(session, row -> new Cursor(row.getLong(1), row.getLong(2), row.getLong(3)))
                .getFirst();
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
