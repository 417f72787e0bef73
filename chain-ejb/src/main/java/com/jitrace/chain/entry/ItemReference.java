package com.jitrace.chain.entry;

/** Names an item by its index in a batch of codes, written "7F3KQ/12". */
public record ItemReference(String batch, int index) {
    public ItemReference {
        ValueFormatChecks.ref(batch);
        ValueFormatChecks.between("index", index, 0, ChainLimits.ISSUE_CODES_MAX - 1L);
    }

    /** Reads the written form; a name has exactly one (no leading zeros). */
    public static ItemReference parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !text.substring(slash + 1).matches("0|[1-9][0-9]{0,7}")) {
            throw MalformedStatementException.form("no item");
        }
        return new ItemReference(text.substring(0, slash), Integer.parseInt(text.substring(slash + 1)));
    }

    @Override
    public String toString() {
        return batch + "/" + index;
    }
}
