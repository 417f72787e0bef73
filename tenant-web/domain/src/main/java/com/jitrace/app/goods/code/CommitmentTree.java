package com.jitrace.app.goods.code;

import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The RFC 6962 tree over a batch's commitments. Only the roots of 64 leaves each (level 6) are stored; the leaves below are derived again for a
 * proof. In memory, the levels above are kept too, so that a path needs no hashing there: about 10 MB for 10⁷ codes.
 */
public final class CommitmentTree {
    static final int CHUNK = 64;

    private final int count;

    /** The roots of the chunks, then each level above them up to the root. A node without a neighbour is repeated on the next level. */
    private final List<byte[]> levels;

    private CommitmentTree(int count, byte[] chunks) {
        if (chunks.length != chunks(count) * Hash.BYTES) {
            throw new IllegalStateException(
                    "a tree of " + count + " codes does not have " + chunks.length / Hash.BYTES + " chunks");
        }
        this.count = count;
        this.levels = levelsFrom(chunks);
    }

    /** The tree over the leaves of one chunk, which serves the paths of all its items. */
    static final class Chunk {
        /** An estimate of its size in memory. */
        static final int BYTES = 2 * CHUNK * Hash.BYTES + 300;

        private final List<byte[]> levels;

        private Chunk(List<Hash> leaves) {
            this.levels = levelsFrom(joined(leaves));
        }
    }

    private static List<byte[]> levelsFrom(byte[] lowest) {
        List<byte[]> all = new ArrayList<>(List.of(lowest));
        for (byte[] below = lowest; below.length > Hash.BYTES; below = all.getLast()) {
            all.add(above(below));
        }
        return List.copyOf(all);
    }

    private static byte[] above(byte[] below) {
        int nodes = below.length / Hash.BYTES;
        byte[] above = new byte[(nodes + 1) / 2 * Hash.BYTES];
        for (int node = 0; node < nodes; node += 2) {
            Hash left = Hash.at(below, node * Hash.BYTES);
            Hash parent =
                    node + 1 < nodes ? MerkleLogTree.nodeHash(left, Hash.at(below, (node + 1) * Hash.BYTES)) : left;
            parent.copyTo(above, node / 2 * Hash.BYTES);
        }
        return above;
    }

    /**
     * Hashes the commitments of all items.
     *
     * @param commitments gives the commitment (32 bytes) of item i
     */
    static CommitmentTree over(int count, IntFunction<byte[]> commitments) {
        List<Hash> chunks = new ArrayList<>(chunks(count));
        for (int chunk = 0; chunk < chunks(count); chunk++) {
            chunks.add(chunk(chunk, count, commitments));
        }
        return of(count, chunks);
    }

    /** The tree over the roots of chunks that were computed elsewhere, in their order. */
    public static CommitmentTree of(int count, List<Hash> chunks) {
        return new CommitmentTree(count, joined(chunks));
    }

    private static byte[] joined(List<Hash> hashes) {
        byte[] joined = new byte[hashes.size() * Hash.BYTES];
        for (int i = 0; i < hashes.size(); i++) {
            hashes.get(i).copyTo(joined, i * Hash.BYTES);
        }
        return joined;
    }

    /** The number of chunks for this number of codes. */
    static int chunks(int count) {
        return (count + CHUNK - 1) / CHUNK;
    }

    /** The root of one chunk. */
    public static Hash chunk(int chunk, int count, IntFunction<byte[]> commitments) {
        int first = chunk * CHUNK;
        return MerkleLogTree.rootOfHashes(leaves(first, Math.min(first + CHUNK, count), commitments));
    }

    public static CommitmentTree read(int count, byte[] stored) {
        return new CommitmentTree(count, stored.clone());
    }

    public byte[] stored() {
        return levels.get(0).clone();
    }

    /** Its size in memory. */
    public int bytes() {
        return levels.stream().mapToInt(level -> level.length).sum();
    }

    public Hash root() {
        return Hash.at(levels.get(levels.size() - 1), 0);
    }

    /** The inclusion path of item {@code index}, from the leaf's sibling upwards. */
    public List<Hash> path(int index, IntFunction<byte[]> commitments) {
        return path(index, chunkAround(index, commitments));
    }

    Chunk chunkAround(int index, IntFunction<byte[]> commitments) {
        int first = index / CHUNK * CHUNK;
        return new Chunk(leaves(first, Math.min(first + CHUNK, count), commitments));
    }

    List<Hash> path(int index, Chunk around) {
        List<Hash> path = new ArrayList<>();
        addSiblings(around.levels, index % CHUNK, path);
        addSiblings(levels, index / CHUNK, path);
        return List.copyOf(path);
    }

    private static void addSiblings(List<byte[]> levels, int lowestNode, List<Hash> path) {
        int node = lowestNode;
        for (byte[] level : levels) {
            int neighbour = (node ^ 1) * Hash.BYTES;
            if (neighbour < level.length) {
                path.add(Hash.at(level, neighbour));
            }
            node /= 2;
        }
    }

    private static List<Hash> leaves(int first, int end, IntFunction<byte[]> commitments) {
        List<Hash> leaves = new ArrayList<>(CHUNK);
        for (int i = first; i < end; i++) {
            leaves.add(MerkleLogTree.leafHash(commitments.apply(i)));
        }
        return leaves;
    }
}
