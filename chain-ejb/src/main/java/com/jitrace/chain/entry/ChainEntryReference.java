package com.jitrace.chain.entry;

/** Names an entry by its batch and its place there, written "&lt;64 hex digits&gt;:0". */
public record ChainEntryReference(String batchId, int place) {
    public ChainEntryReference {
        ValueFormatChecks.hash(batchId);
        ValueFormatChecks.between("place", place, 0, ChainLimits.BATCH_ENTRIES_MAX - 1L);
    }

    /** Reads the written form; a name has exactly one (no leading zeros). */
    public static ChainEntryReference parse(String text) {
        int colon = text.indexOf(':');
        if (colon < 0 || !text.substring(colon + 1).matches("0|[1-9][0-9]{0,2}")) {
            throw MalformedStatementException.form("no entry");
        }
        return new ChainEntryReference(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    @Override
    public String toString() {
        return batchId + ":" + place;
    }
}
