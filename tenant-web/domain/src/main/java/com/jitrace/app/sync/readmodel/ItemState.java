package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.PartyId;

/**
 * The state of an item on the chain, as far as this organisation may see it. A packed item has the custody of its outermost unit.
 *
 * @param status issued, released, sold, cancelled, destroyed, consumed, or "" when this organisation may not see it
 * @param region ISO 3166-2 region of the sale, or ""
 * @param unit the unit that directly contains it, or ""
 * @param lot its production lot, or ""
 */
public record ItemState(String status, Custody custody, String region, String unit, String lot) {
    /**
     * Who holds the item, and where.
     *
     * @param custodian party id, or ""; of a sold item its seller, also where the brand has recorded the sale for it
     * @param addressee party id to which it was shipped and which has not received it yet, or ""
     * @param place ISO 3166-2 region where it was last received or released, or ""
     */
    public record Custody(PartyId custodian, PartyId addressee, String place) {
        public static final Custody NOBODYS = new Custody(PartyId.NONE, PartyId.NONE, "");

        /** The party that has the goods or is to receive them. */
        public PartyId holder() {
            return addressee.isEmpty() ? custodian : addressee;
        }
    }

    /** The state of items of which this organisation has seen no entry. */
    public static final ItemState UNTOLD = new ItemState("", Custody.NOBODYS, "", "", "");

    public static final String ISSUED = "issued";
    public static final String RELEASED = "released";
    public static final String SOLD = "sold";
    public static final String CANCELLED = "cancelled";
    public static final String DESTROYED = "destroyed";
    /** Built into another item. */
    public static final String CONSUMED = "consumed";

    public PartyId custodian() {
        return custody.custodian();
    }

    public PartyId addressee() {
        return custody.addressee();
    }

    public String place() {
        return custody.place();
    }

    public ItemState withStatus(String newStatus) {
        return new ItemState(newStatus, custody, region, unit, lot);
    }

    public ItemState withCustody(Custody held) {
        return new ItemState(status, held, region, unit, lot);
    }

    public ItemState withCustodian(PartyId party) {
        return withCustody(new Custody(party, addressee(), place()));
    }

    public ItemState withAddressee(PartyId party) {
        return withCustody(new Custody(custodian(), party, place()));
    }

    /** An empty region leaves the place unchanged. */
    public ItemState withPlace(String seenIn) {
        return seenIn.isEmpty() ? this : withCustody(new Custody(custodian(), addressee(), seenIn));
    }

    public ItemState withRegion(String soldIn) {
        return new ItemState(status, custody, soldIn, unit, lot);
    }

    public ItemState withUnit(String packedIn) {
        return new ItemState(status, custody, region, packedIn, lot);
    }

    public ItemState withLot(String madeIn) {
        return new ItemState(status, custody, region, unit, madeIn);
    }

    /** After a sale by its custodian, which takes it out of its unit. */
    public ItemState soldIn(String soldRegion) {
        return new ItemState(SOLD, custody, soldRegion, "", lot);
    }

    /** The state before an entry, for a correction. An item that the entry took out of a unit stays out of it, with its present custodian and no addressee. */
    public ItemState asBefore(ItemState prior) {
        Custody back = prior.unit.isEmpty() ? prior.custody : new Custody(custodian(), PartyId.NONE, prior.place());
        return new ItemState(prior.status, back, prior.region, unit, prior.lot);
    }
}
