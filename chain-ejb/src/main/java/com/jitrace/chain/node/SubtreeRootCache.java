package com.jitrace.chain.node;

import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleTiles;

/**
 * Caches the roots of subtrees of the certified log, which never change. Without it an inclusion proof reads and hashes up to 255 hashes on each level of
 * tiles, and as many again at the log's right edge.
 */
final class SubtreeRootCache implements MerkleTiles.Source {
    /** About 8 MB. */
    private static final int ROOTS_MAX = 50_000;

    /** The parts of such a subtree are cheap and many, so they are cached only when a proof names them. */
    private static final int LEAVES_READ_TOGETHER_MAX = 16;

    private record Span(long from, long to) {}

    private final MerkleTiles.Source tiles;
    private final LruCache<Span, Hash> roots = new LruCache<>(ROOTS_MAX);

    SubtreeRootCache(MerkleTiles.Source tiles) {
        this.tiles = tiles;
    }

    @Override
    public Hash hash(int level, long index) {
        int height = level * MerkleTiles.HEIGHT;
        return roots.get(new Span(index << height, (index + 1) << height), () -> tiles.hash(level, index));
    }

    @Override
    public Hash subtree(long from, long to) {
        return roots.get(
                new Span(from, to),
                () -> to - from <= LEAVES_READ_TOGETHER_MAX
                        ? tiles.subtree(from, to)
                        : MerkleTiles.Source.super.subtree(from, to));
    }
}
