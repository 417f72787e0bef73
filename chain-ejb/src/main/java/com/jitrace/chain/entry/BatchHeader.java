package com.jitrace.chain.entry;

import java.nio.charset.StandardCharsets;

/**
 * The batch leaf: {@code {author,chain,count,key,n,notAfter,root,sig,t:"batch"}}.
 *
 * @param chain id of the chain, 64 hex digits
 * @param nonce 32 hex digits; an author never uses one twice
 * @param notAfter last block time at which a block may include the batch, milliseconds UTC
 * @param root Merkle tree hash (RFC 6962) over the entries, 64 hex digits
 * @param sig Ed25519 over tag "batch" and the canonical header without sig, base64
 */
public record BatchHeader(
        String author, String chain, int count, String key, String nonce, long notAfter, String root, String sig) {
    private static final String TYPE = "batch";

    public BatchHeader {
        ValueFormatChecks.id(author);
        ValueFormatChecks.hash(chain);
        ValueFormatChecks.between("count", count, 1, ChainLimits.BATCH_ENTRIES_MAX);
        ValueFormatChecks.id(key);
        ValueFormatChecks.id(nonce);
        ValueFormatChecks.between("notAfter", notAfter, 0, ChainLimits.NUMBER_MAX);
        ValueFormatChecks.hash(root);
        ValueFormatChecks.sig(sig);
    }

    /** The canonical header without its signature: the bytes that are signed under tag "batch". */
    public static byte[] unsigned(
            String author, String chain, int count, String key, String nonce, long notAfter, String root) {
        // None of these values needs an escape, so the canonical text is written without a JSON writer.
        String text = "{\"author\":\"" + author + "\",\"chain\":\"" + chain + "\",\"count\":" + count + ",\"key\":\""
                + key
                + "\",\"n\":\"" + nonce + "\",\"notAfter\":" + notAfter + ",\"root\":\"" + root + "\",\"t\":\"" + TYPE
                + "\"}";
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    public byte[] unsigned() {
        return unsigned(author, chain, count, key, nonce, notAfter, root);
    }

    public byte[] leaf() {
        return CanonicalJson.parse(unsigned()).with("sig", sig).canonical();
    }

    public byte[] signature() {
        return ValueFormatChecks.base64(sig, 64);
    }

    /** Reads a leaf; throws {@link MalformedStatementException}. */
    public static BatchHeader parse(byte[] leaf) {
        if (leaf.length > ChainLimits.LEAF_BYTES_MAX) {
            throw MalformedStatementException.limit("a leaf of " + leaf.length + " bytes");
        }
        JsonFieldReader fields = new JsonFieldReader(CanonicalJson.parse(leaf));
        BatchHeader header = new BatchHeader(
                fields.text("author"),
                fields.text("chain"),
                (int) fields.whole("count", 1, ChainLimits.BATCH_ENTRIES_MAX),
                fields.text("key"),
                fields.text("n"),
                fields.time("notAfter"),
                fields.text("root"),
                fields.text("sig"));
        if (!fields.text("t").equals(TYPE)) {
            throw MalformedStatementException.form("not a batch leaf");
        }
        fields.end();
        return header;
    }
}
