package com.jitrace.chain.merkle;

import java.util.ArrayList;
import java.util.List;

/** What is needed to append to a log and to compute its root: the roots of its perfect subtrees, largest first. Immutable. */
public record MerkleLogFrontier(long size, List<Hash> perfect) {
    public static final MerkleLogFrontier EMPTY = new MerkleLogFrontier(0, List.of());

    /** Receives every hash that belongs into a tile (C2SP tlog-tiles); the level is the hash's height divided by 8. */
    @FunctionalInterface
    public interface TileSink {
        void hash(int level, long index, Hash hash);
    }

    public MerkleLogFrontier {
        perfect = List.copyOf(perfect);
        if (size < 0 || perfect.size() != Long.bitCount(size)) {
            throw new IllegalArgumentException(perfect.size() + " perfect subtrees for size " + size);
        }
    }

    public MerkleLogFrontier append(List<Hash> leafHashes, TileSink sink) {
        List<Hash> open = new ArrayList<>(perfect);
        long at = size;
        for (Hash leaf : leafHashes) {
            Hash hash = leaf;
            sink.hash(0, at, hash);
            int height = 0;
            for (long rest = at; (rest & 1) == 1; rest >>= 1) {
                hash = MerkleLogTree.nodeHash(open.remove(open.size() - 1), hash);
                height++;
                if (height % MerkleTiles.HEIGHT == 0) {
                    sink.hash(height / MerkleTiles.HEIGHT, at >> height, hash);
                }
            }
            open.add(hash);
            at++;
        }
        return new MerkleLogFrontier(at, open);
    }

    public Hash root() {
        if (perfect.isEmpty()) {
            return Hash.over();
        }
        Hash hash = perfect.get(perfect.size() - 1);
        for (int i = perfect.size() - 2; i >= 0; i--) {
            hash = MerkleLogTree.nodeHash(perfect.get(i), hash);
        }
        return hash;
    }
}
