package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.List;
import java.util.Set;

/** A step in the journey of a run of items: what one entry did to them. */
@Entity
@Table(name = "rm_event")
public class ItemJourneyStep {
    /** The acts that a correction can undo. */
    public static final Set<String> CORRECTABLE_ACTS =
            Set.of("release", "commission", "ship", "receive", "sell", "return", "cancel", "destroy");

    /** Index of the entry in the log, and the number of the run within the entry. */
    @Embeddable
    public record Id(long leafIndex, int part) implements Serializable {}

    /** Time and place as the entry states them; "" and 0 where it states none. */
    public record Circumstances(long capturedAt, String country, String region, String opening) {}

    @EmbeddedId
    private Id id;

    private String ref;
    private int firstIndex;
    private int lastIndex;
    private String act;
    private String author;
    private String toParty;
    private long capturedAt;
    private String country;
    private String region;
    private String opening;
    private long height;
    private long blockTime;
    private String entry;
    private String packedIn;
    private String viaUnit;
    private String ownerKey = "";
    private String fromParty = "";
    private String doc = "";
    private String priorStatus;
    private String priorCustodian;
    private String priorAddressee;
    private String priorPlace;
    private String priorRegion;
    private String priorUnit;
    private String priorLot;

    @SuppressWarnings("NullAway.Init")
    protected ItemJourneyStep() {}

    public ItemJourneyStep(Id id, BatchRef ref, int first, int last, String act, PartyId author, PartyId toParty) {
        this.id = id;
        this.ref = ref.value();
        this.firstIndex = first;
        this.lastIndex = last;
        this.act = act;
        this.author = author.value();
        this.toParty = toParty.value();
        this.country = "";
        this.region = "";
        this.opening = "";
        this.entry = "";
        this.packedIn = "";
        this.viaUnit = "";
        keep(ItemState.UNTOLD);
    }

    /**
     * Sets the entry and the units concerned.
     *
     * @param name batch id, colon, index in the batch
     * @param packing the unit named by a packing entry, or ""
     * @param via the moved unit that contained the items, or "" when the entry names the items themselves
     */
    public ItemJourneyStep of(String name, String packing, String via) {
        entry = name;
        packedIn = packing;
        viaUnit = via;
        return this;
    }

    /** Sets the state before the entry, which a correction restores. */
    public ItemJourneyStep found(ItemState prior) {
        keep(prior);
        return this;
    }

    private void keep(ItemState prior) {
        priorStatus = prior.status();
        priorCustodian = prior.custodian().value();
        priorAddressee = prior.addressee().value();
        priorPlace = prior.place();
        priorRegion = prior.region();
        priorUnit = prior.unit();
        priorLot = prior.lot();
    }

    /** Sets the key that an entry about ownership names. */
    public ItemJourneyStep naming(String key) {
        ownerKey = key;
        return this;
    }

    /** Sets the hash or commitment of the entry's document. */
    public ItemJourneyStep withDoc(String hash) {
        doc = hash;
        return this;
    }

    /** The hash or commitment of the entry's document, or "". */
    public String doc() {
        return doc;
    }

    public Id id() {
        return id;
    }

    int part() {
        return id.part();
    }

    PartyId fromParty() {
        return new PartyId(fromParty);
    }

    String ownerKey() {
        return ownerKey;
    }

    public ItemState prior() {
        return new ItemState(
                priorStatus,
                new ItemState.Custody(new PartyId(priorCustodian), new PartyId(priorAddressee), priorPlace),
                priorRegion,
                priorUnit,
                priorLot);
    }

    public ItemJourneyStep at(Circumstances circumstances, long inHeight, long inBlockTime) {
        capturedAt = circumstances.capturedAt();
        country = circumstances.country();
        region = circumstances.region();
        opening = circumstances.opening();
        height = inHeight;
        blockTime = inBlockTime;
        return this;
    }

    public long leafIndex() {
        return id.leafIndex();
    }

    /** Batch id, colon, index in the batch; a correction names the entry like this. */
    public String entry() {
        return entry;
    }

    /** The unit named by a packing entry, or "". */
    public String packedIn() {
        return packedIn;
    }

    /** The moved unit that contained the items, or "" when the entry names the items. */
    public String viaUnit() {
        return viaUnit;
    }

    public BatchRef ref() {
        return new BatchRef(ref);
    }

    public int first() {
        return firstIndex;
    }

    public int last() {
        return lastIndex;
    }

    /** release, ship, receive, sell, return, pack, unpack, cancel, … */
    public String act() {
        return act;
    }

    public PartyId author() {
        return new PartyId(author);
    }

    /** Sets the custodian in whose place the brand shipped the items. */
    public ItemJourneyStep inPlaceOf(PartyId custodian) {
        fromParty = custodian.value();
        return this;
    }

    /** Of a shipment, the party from which the items leave: its author, unless the brand took them back or handed them on. */
    public PartyId sender() {
        return new PartyId(fromParty.isEmpty() ? author : fromParty);
    }

    /** Whether it is a shipment that the brand has ordered in the custodian's place. */
    public boolean isOrderOfTheBrand() {
        return !fromParty.isEmpty();
    }

    /** Whether it is a shipment to its own sender: between two sites, or of parts that a gate keeps out of the stock. */
    public boolean isToItself() {
        return act.equals("ship") && sender().value().equals(toParty);
    }

    /** Whether it is the receipt that the same signed batch has before this step. */
    public boolean followsReceipt(ItemJourneyStep before) {
        String batch = entry.substring(0, entry.indexOf(':') + 1);
        return before.act.equals("receive") && !batch.isEmpty() && before.entry.startsWith(batch);
    }

    /** Whether it ships back what the step before it received. The earlier holder is the sender, or the author itself for a part that was kept at the gate. */
    public boolean refuses(ItemJourneyStep before) {
        return act.equals("ship")
                && !isToItself()
                && followsReceipt(before)
                && List.of(toParty, author).contains(before.priorCustodian);
    }

    public PartyId toParty() {
        return new PartyId(toParty);
    }

    /** When it happened as the author declares it, milliseconds since 1970, UTC; 0 = not declared. */
    public long capturedAt() {
        return capturedAt;
    }

    public String country() {
        return country;
    }

    public String region() {
        return region;
    }

    /** Commitment to the city and the day, or "". */
    public String opening() {
        return opening;
    }

    public long height() {
        return height;
    }

    /** The declared time, or the time of the block if none was declared; milliseconds since 1970, UTC. */
    public long happenedAt() {
        return capturedAt > 0 ? capturedAt : blockTime;
    }

    /** Whether it may be a step of a pack; only the opening of its document says which. */
    public boolean isBusinessStep() {
        return act().equals("observe") && !doc().isEmpty();
    }

    public long blockTime() {
        return blockTime;
    }
}
