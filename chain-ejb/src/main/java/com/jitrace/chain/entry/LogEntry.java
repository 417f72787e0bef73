package com.jitrace.chain.entry;

/**
 * A log leaf that holds a statement: {@code {body,i,n,t}}.
 *
 * @param nonce the batch's nonce, 32 hex digits; it makes every leaf of the log unique
 * @param place index of the entry in the batch
 */
public record LogEntry(String nonce, int place, Statement statement) {
    public LogEntry {
        ValueFormatChecks.id(nonce);
        ValueFormatChecks.between("i", place, 0, ChainLimits.BATCH_ENTRIES_MAX - 1L);
    }

    /** The exact bytes of the leaf. */
    public byte[] leaf() {
        return CanonicalJson.EMPTY
                .with("body", statement.body())
                .with("i", place)
                .with("n", nonce)
                .with("t", statement.type())
                .canonical();
    }

    /** Reads a leaf; throws {@link MalformedStatementException}. */
    public static LogEntry parse(byte[] leaf) {
        if (leaf.length > ChainLimits.LEAF_BYTES_MAX) {
            throw MalformedStatementException.limit("a leaf of " + leaf.length + " bytes");
        }
        JsonFieldReader fields = new JsonFieldReader(CanonicalJson.parse(leaf));
        String type = fields.text("t");
        LogEntry entry = new LogEntry(
                fields.id("n"),
                (int) fields.whole("i", 0, ChainLimits.BATCH_ENTRIES_MAX - 1L),
                Statement.parse(type, fields.object("body")));
        fields.end();
        return entry;
    }
}
