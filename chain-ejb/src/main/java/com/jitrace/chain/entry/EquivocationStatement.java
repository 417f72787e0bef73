package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * A validator equivocated: it signed two checkpoints of one size with different roots, or two blocks of one epoch and height.
 *
 * @param vkey C2SP verification key of the validator that made both signatures
 */
public record EquivocationStatement(String vkey, Exhibit first, Exhibit second) implements Statement {
    static final String TYPE = "evidence";

    /**
     * @param note signed note with the validator's signature line
     * @param block a block leaf of the log that the note signs; absent if the two checkpoint texts already contradict each other
     */
    public record Exhibit(String note, Optional<BlockLeaf> block) {
        CanonicalJson json() {
            CanonicalJson json = CanonicalJson.EMPTY.with("note", note);
            return block.map(b -> json.with("block", b.json())).orElse(json);
        }

        static Exhibit read(CanonicalJson object) {
            JsonFieldReader f = new JsonFieldReader(object);
            Exhibit exhibit =
                    new Exhibit(f.text("note"), f.optionalObject("block").map(BlockLeaf::read));
            f.end();
            return exhibit;
        }
    }

    /**
     * @param leaf canonical text of the block leaf
     * @param index the leaf's index in the log
     * @param path inclusion path (RFC 6962 §2.1.1), the hashes in hex without separators
     */
    public record BlockLeaf(String leaf, long index, String path) {
        private static final int PATH_CHARS_MAX = 64 * 64;

        public BlockLeaf {
            ValueFormatChecks.between("index", index, 0, ChainLimits.NUMBER_MAX);
            if (!path.matches("([0-9a-f]{64})*") || path.length() > PATH_CHARS_MAX) {
                throw MalformedStatementException.form("path is no sequence of hashes in hex");
            }
        }

        CanonicalJson json() {
            return CanonicalJson.EMPTY.with("index", index).with("leaf", leaf).with("path", path);
        }

        static BlockLeaf read(CanonicalJson object) {
            JsonFieldReader f = new JsonFieldReader(object);
            BlockLeaf leaf = new BlockLeaf(f.text("leaf"), f.time("index"), f.text("path"));
            f.end();
            return leaf;
        }
    }

    public EquivocationStatement {
        ValueFormatChecks.name(vkey);
        if (first.block().isPresent() != second.block().isPresent()) {
            throw MalformedStatementException.form("evidence is two texts or two blocks");
        }
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY
                .with("first", first.json())
                .with("second", second.json())
                .with("vkey", vkey);
    }

    static EquivocationStatement read(JsonFieldReader f) {
        return new EquivocationStatement(
                f.text("vkey", ValueFormatChecks::name),
                Exhibit.read(f.object("first")),
                Exhibit.read(f.object("second")));
    }
}
