package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.merkle.Hash;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** A logistic unit that holds items and other units: {@code unit.U {c,d,f,h,in?,n,products,r?,s,to?}}; docs/spec/formats.md explains the fields. */
record LedgerUnit(String id, CanonicalJson fields) {
    private static final String PACKED = "packed";

    static String key(String id) {
        return "unit." + id;
    }

    static LedgerUnit known(EntryContext at, String id) {
        return new LedgerUnit(id, at.known(key(id)));
    }

    static LedgerUnit fresh(String id, String custodian) {
        return new LedgerUnit(
                id,
                CanonicalJson.EMPTY
                        .with("c", custodian)
                        .with("d", 1)
                        .with("f", List.of())
                        .with("h", "")
                        .with("n", 0)
                        .with("products", List.of())
                        .with("s", PACKED));
    }

    String custodian() {
        return fields.text("c");
    }

    Optional<String> addressee() {
        return fields.optionalText("to");
    }

    /** The unit that directly contains this one. */
    Optional<String> inside() {
        return fields.optionalText("in");
    }

    boolean recalled() {
        return fields.texts("f").contains(EntryContext.RECALLED);
    }

    /** Upper bound for the levels of units inside, including this one. */
    long depth() {
        return fields.whole("d");
    }

    List<String> products() {
        return fields.texts("products");
    }

    /** The outermost unit around this one; itself if it is in no other. */
    LedgerUnit topmost(EntryContext at) {
        LedgerUnit unit = this;
        while (unit.inside().isPresent()) {
            unit = known(at, unit.inside().get());
        }
        return unit;
    }

    /** Whether this unit, or one around it, is recalled. */
    boolean recalledWithin(EntryContext at) {
        LedgerUnit unit = this;
        while (!unit.recalled() && unit.inside().isPresent()) {
            unit = known(at, unit.inside().get());
        }
        return unit.recalled();
    }

    /** Refuses unless the unit is in the author's custody, in no other unit and not on its way to another party. */
    void held(EntryContext at) {
        outermost();
        unless(custodian().equals(at.author()), RefusalReason.CUSTODY, () -> "the author does not hold unit " + id);
        unless(addressee().isEmpty(), RefusalReason.STATE, () -> "unit " + id + " is under way");
    }

    /** Refuses unless the unit is in this party's custody and in no other unit; it may be under way. */
    void heldBy(String party) {
        outermost();
        unless(custodian().equals(party), RefusalReason.CUSTODY, () -> "party " + party + " does not hold unit " + id);
    }

    void outermost() {
        unless(inside().isEmpty(), RefusalReason.STATE, () -> "unit " + id + " is inside another");
    }

    LedgerUnit shippedTo(String addressee) {
        return new LedgerUnit(id, fields.with("to", addressee));
    }

    LedgerUnit receivedBy(String custodian, Optional<String> region) {
        return new LedgerUnit(id, fields.with("c", custodian).without("to").withText("r", region));
    }

    LedgerUnit packedInto(String unit) {
        return new LedgerUnit(id, fields.with("in", unit));
    }

    /** Takes the unit out; it gets the custodian and the region of the topmost unit. */
    LedgerUnit takenOut(LedgerUnit top, boolean recalled) {
        CanonicalJson loose = fields.with("c", top.custodian()).without("in").without("r");
        LedgerUnit out = new LedgerUnit(id, loose.withText("r", top.fields.optionalText("r")));
        return recalled ? out.flagged(true) : out;
    }

    LedgerUnit flagged(boolean recalled) {
        CanonicalJson marked = LedgerItem.flagged(fields, EntryContext.RECALLED, recalled);
        return new LedgerUnit(id, marked.with("f", marked.texts("f")));
    }

    LedgerUnit holding(SortedSet<String> more, long levels) {
        SortedSet<String> all = new TreeSet<>(products());
        all.addAll(more);
        return new LedgerUnit(id, fields.with("products", List.copyOf(all)).with("d", levels));
    }

    /** Custody and region as they were before the last entry. */
    LedgerUnit asBefore(CanonicalJson past) {
        CanonicalJson back = fields.with("c", past.text("c")).without("to").without("r");
        return new LedgerUnit(id, back.withText("to", past.optionalText("to")).withText("r", past.optionalText("r")));
    }

    /** Writes the unit with one more entry in its history. */
    void keep(EntryContext at) {
        at.state().put(key(id), LedgerItem.remembered(fields, at.leaf()));
    }

    /** True if the history ends with this entry, and the entry replaced this value. */
    static boolean lastWas(CanonicalJson now, CanonicalJson past, Hash leaf) {
        return now.text("h").equals(LedgerItem.history(past, leaf));
    }
}
