package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.PartyId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/**
 * A packed unit on the chain, such as a pallet or a case. A read model has the units of its own goods and those that were packed by it or
 * sent to it. A unit that has gone on to others stays as it was last seen.
 */
@Entity
@Table(name = "rm_unit")
public class PackedUnit {
    @Id
    private String id;

    private String custodian;
    private String addressee;
    private String inside;
    private String place;
    private long lastLeaf;

    @SuppressWarnings("NullAway.Init")
    protected PackedUnit() {}

    public PackedUnit(String id, PartyId custodian) {
        this.id = id;
        this.custodian = custodian.value();
        this.addressee = "";
        this.inside = "";
        this.place = "";
    }

    public String id() {
        return id;
    }

    public ItemState.Custody custody() {
        return new ItemState.Custody(new PartyId(custodian), new PartyId(addressee), place);
    }

    /** The unit that directly contains it, or "". */
    public String inside() {
        return inside;
    }

    /** Log index of the last entry of its history. */
    public long lastLeaf() {
        return lastLeaf;
    }

    public void heldAs(ItemState.Custody custody) {
        custodian = custody.custodian().value();
        addressee = custody.addressee().value();
        place = custody.place();
    }

    public void packedInto(String unit) {
        inside = unit;
    }

    public void touched(long leaf) {
        lastLeaf = leaf;
    }
}
