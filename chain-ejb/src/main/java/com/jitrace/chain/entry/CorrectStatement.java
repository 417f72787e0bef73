package com.jitrace.chain.entry;

/**
 * The author of an entry undoes it for goods whose history still ends with that entry. For other goods the correction is only noted in their
 * history.
 *
 * @param entry the entry to undo: batch id, colon, place in the batch
 */
public record CorrectStatement(EventGoods goods, ChainEntryReference entry, EventDetails details)
        implements MovementStatement {
    static final String TYPE = "correct";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.CORRECT;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY)).with("entry", entry.toString());
    }

    static CorrectStatement read(JsonFieldReader f) {
        return new CorrectStatement(
                EventGoods.read(f), ChainEntryReference.parse(f.text("entry")), EventDetails.read(f));
    }
}
