package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.BatchRef;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A batch of codes that a supplier drew, as a row of the manufacturer's database. */
@Entity
@Table(name = "part_draw")
public class SupplierCodeBatch {
    @Id
    private String ref;

    private String allotmentId;
    private int count;
    private String drawnBy;
    private long drawnAt;
    private int fetched;
    private String source = "";

    @SuppressWarnings("NullAway.Init")
    protected SupplierCodeBatch() {}

    SupplierCodeBatch(BatchRef ref, String allotmentId, int count, String drawnBy, long drawnAt) {
        this.ref = ref.value();
        this.allotmentId = allotmentId;
        this.count = count;
        this.drawnBy = drawnBy;
        this.drawnAt = drawnAt;
    }

    /** The five symbols that every code of the batch starts with. */
    public BatchRef ref() {
        return new BatchRef(ref);
    }

    String allotmentId() {
        return allotmentId;
    }

    public int count() {
        return count;
    }

    /** Account of the supplier's user. */
    String drawnBy() {
        return drawnBy;
    }

    /** Milliseconds since 1970, UTC. */
    public long drawnAt() {
        return drawnAt;
    }

    /** How often its list was downloaded. */
    public int fetched() {
        return fetched;
    }

    void fetchedOnceMore() {
        fetched++;
    }

    SupplierCodeBatch standingInFor(String gtin) {
        source = gtin;
        return this;
    }

    /** False for stand-ins, whose codes nobody gets. */
    boolean isPrinted() {
        return source.isEmpty();
    }
}
