package com.jitrace.chain.entry;

/**
 * The author of an entry undoes it for goods whose history still ends with that entry. For other goods the correction is only noted in their
 * history.
 *
 * @param entry the entry to undo: batch id, colon, place in the batch
 */
public record Correct(Goods goods, EntryName entry, Details details) implements Movement {
    static final String TYPE = "correct";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Act act() {
        return Act.CORRECT;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY)).with("entry", entry.toString());
    }

    static Correct read(Fields f) {
        return new Correct(Goods.read(f), EntryName.parse(f.text("entry")), Details.read(f));
    }
}
