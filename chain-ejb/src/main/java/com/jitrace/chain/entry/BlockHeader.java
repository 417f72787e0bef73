package com.jitrace.chain.entry;

/**
 * The leaf that closes a block: {@code {batches,entries,epoch,height,prev,proposer,set,state,t:"block",time}}.
 *
 * @param prev leaf hash of the previous block leaf; at height 1 the chain's id
 * @param set hash of the validator set whose quorum must sign this block
 * @param state state root after the block
 * @param time milliseconds UTC, later than the previous block's
 */
public record BlockHeader(
        int batches,
        int entries,
        long epoch,
        long height,
        String prev,
        String proposer,
        String set,
        String state,
        long time) {
    private static final String TYPE = "block";

    public BlockHeader {
        ValueFormatChecks.between("batches", batches, 0, ChainLimits.BLOCK_LEAVES_MAX);
        ValueFormatChecks.between("entries", entries, 0, ChainLimits.BLOCK_LEAVES_MAX);
        ValueFormatChecks.between("epoch", epoch, 0, ChainLimits.NUMBER_MAX);
        ValueFormatChecks.between("height", height, 1, ChainLimits.NUMBER_MAX);
        ValueFormatChecks.hash(prev);
        ValueFormatChecks.name(proposer);
        ValueFormatChecks.hash(set);
        ValueFormatChecks.hash(state);
        ValueFormatChecks.between("time", time, 0, ChainLimits.NUMBER_MAX);
    }

    public byte[] leaf() {
        return CanonicalJson.EMPTY
                .with("batches", batches)
                .with("entries", entries)
                .with("epoch", epoch)
                .with("height", height)
                .with("prev", prev)
                .with("proposer", proposer)
                .with("set", set)
                .with("state", state)
                .with("t", TYPE)
                .with("time", time)
                .canonical();
    }

    /** Reads a leaf; throws {@link MalformedStatementException}. */
    public static BlockHeader parse(byte[] leaf) {
        if (leaf.length > ChainLimits.LEAF_BYTES_MAX) {
            throw MalformedStatementException.limit("a leaf of " + leaf.length + " bytes");
        }
        JsonFieldReader fields = new JsonFieldReader(CanonicalJson.parse(leaf));
        BlockHeader header = new BlockHeader(
                (int) fields.whole("batches", 0, ChainLimits.BLOCK_LEAVES_MAX),
                (int) fields.whole("entries", 0, ChainLimits.BLOCK_LEAVES_MAX),
                fields.whole("epoch", 0, ChainLimits.NUMBER_MAX),
                fields.whole("height", 1, ChainLimits.NUMBER_MAX),
                fields.hash("prev"),
                fields.text("proposer", ValueFormatChecks::name),
                fields.hash("set"),
                fields.hash("state"),
                fields.time("time"));
        if (!fields.text("t").equals(TYPE)) {
            throw MalformedStatementException.form("not a block leaf");
        }
        fields.end();
        return header;
    }
}
