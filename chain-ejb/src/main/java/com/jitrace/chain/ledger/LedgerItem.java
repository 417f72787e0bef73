package com.jitrace.chain.ledger;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** One physical item in the state: {@code {c?,f?,h,k?,lot?,n,q?,r?,s,to?,u?}}; docs/spec/formats.md explains the fields. */
record LedgerItem(CanonicalJson fields) {
    static final String ISSUED = "issued";
    static final String RELEASED = "released";
    static final String SOLD = "sold";
    static final String OWNED = "owned";
    static final String CANCELLED = "cancelled";
    static final String DESTROYED = "destroyed";
    static final String CONSUMED = "consumed";

    static LedgerItem issued() {
        return new LedgerItem(CanonicalJson.EMPTY.with("h", "").with("n", 0).with("s", ISSUED));
    }

    static LedgerItem parse(String canonical) {
        return new LedgerItem(CanonicalJson.parse(canonical.getBytes(StandardCharsets.UTF_8)));
    }

    String canonical() {
        return fields.toString();
    }

    String status() {
        return fields.text("s");
    }

    Optional<String> custodian() {
        return fields.optionalText("c");
    }

    Optional<String> addressee() {
        return fields.optionalText("to");
    }

    Optional<String> lot() {
        return fields.optionalText("lot");
    }

    /** The unit in which the item is packed. */
    Optional<String> unit() {
        return fields.optionalText("u").filter(u -> u.indexOf('/') < 0);
    }

    /** The item ("ref/index") that consumed this one. It shares a field with the unit; a unit's id has no slash. */
    Optional<String> consumer() {
        return fields.optionalText("u").filter(u -> u.indexOf('/') >= 0);
    }

    boolean recalled() {
        return fields.texts("f").contains(EntryContext.RECALLED);
    }

    LedgerItem released(String custodian, Optional<String> lot) {
        return new LedgerItem(fields.with("s", RELEASED).with("c", custodian).withText("lot", lot));
    }

    LedgerItem inLot(String lot) {
        return new LedgerItem(fields.with("lot", lot));
    }

    LedgerItem shippedTo(String addressee) {
        return new LedgerItem(fields.with("to", addressee));
    }

    LedgerItem receivedBy(String custodian) {
        return new LedgerItem(fields.with("c", custodian).without("to"));
    }

    LedgerItem sold(String region) {
        return new LedgerItem(fields.with("s", SOLD).with("r", region));
    }

    /** Only a sale sets the region. The flag "claim-before-sale" cannot tell, because an owner sheds it by renouncing and claiming again. */
    boolean hasSale() {
        return fields.optionalText("r").isPresent();
    }

    LedgerItem returnedTo(String custodian) {
        return new LedgerItem(fields.with("s", RELEASED)
                .with("c", custodian)
                .without("k")
                .without("r")
                .with("q", ownerSequence() + 1));
    }

    Optional<String> owner() {
        return fields.optionalText("k");
    }

    /** Number of changes that owners made or signed. An owner's signature includes it, so it cannot be used twice. */
    long ownerSequence() {
        return fields.optionalWhole("q").orElse(0L);
    }

    LedgerItem ownedBy(String key) {
        return new LedgerItem(fields.with("s", OWNED).with("k", key).with("q", ownerSequence() + 1));
    }

    /** An item that was claimed on its way still has an addressee, which would keep the shop from holding it. */
    LedgerItem withoutOwner() {
        return new LedgerItem(fields.with("s", SOLD).without("k").without("to"));
    }

    /** Cancelled or destroyed. */
    LedgerItem ended(String status) {
        return new LedgerItem(fields.with("s", status).without("to"));
    }

    /** Raises the owner sequence, which makes all earlier signatures of the owner void. */
    LedgerItem spoken() {
        return new LedgerItem(fields.with("q", ownerSequence() + 1));
    }

    LedgerItem packedInto(String unit) {
        return new LedgerItem(fields.with("u", unit));
    }

    /** Takes the item out of its unit; it inherits the unit's recall. */
    LedgerItem takenOut(String custodian, boolean recalled) {
        LedgerItem out = new LedgerItem(fields.without("u").with("c", custodian));
        return recalled ? out.flagged(EntryContext.RECALLED, true) : out;
    }

    LedgerItem consumedBy(String parent) {
        return new LedgerItem(fields.with("s", CONSUMED).with("u", parent));
    }

    LedgerItem builtOut(String custodian) {
        return new LedgerItem(fields.with("s", RELEASED).with("c", custodian).without("u"));
    }

    /**
     * Custody, status, region and lot as they were before the item's last entry. If that entry took the item out of a unit, it stays out, with its
     * present custodian, because the unit may have moved on.
     */
    LedgerItem asBefore(CanonicalJson past) {
        Optional<String> custodian = past.get("u").isPresent() ? custodian() : past.optionalText("c");
        CanonicalJson back = fields.with("s", past.text("s"))
                .without("c")
                .without("lot")
                .without("r")
                .without("to");
        return new LedgerItem(back.withText("c", custodian)
                .withText("lot", past.optionalText("lot"))
                .withText("r", past.optionalText("r"))
                .withText("to", past.optionalText("to")));
    }

    LedgerItem flagged(String flag, boolean set) {
        return new LedgerItem(flagged(fields, flag, set));
    }

    static CanonicalJson flagged(CanonicalJson fields, String flag, boolean set) {
        TreeSet<String> flags = new TreeSet<>(fields.texts("f"));
        if (set) {
            flags.add(flag);
        } else {
            flags.remove(flag);
        }
        return flags.isEmpty() ? fields.without("f") : fields.with("f", List.copyOf(flags));
    }

    /** Adds an entry to the history: h' = H(tag‖h‖leaf), n' = n+1. */
    LedgerItem remembering(Hash leaf) {
        return new LedgerItem(remembered(fields, leaf));
    }

    static CanonicalJson remembered(CanonicalJson fields, Hash leaf) {
        return fields.with("h", history(fields, leaf)).with("n", fields.whole("n") + 1);
    }

    /** The history hash of an item or unit after one more entry. */
    static String history(CanonicalJson fields, Hash leaf) {
        String h = fields.text("h");
        Hash before = h.isEmpty() ? Hash.ZERO : Hash.hex(h);
        return Hash.tagged(DomainSeparationTag.HIST, before.bytes(), leaf.bytes())
                .hex();
    }
}
