package com.jitrace.chain.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleTiles;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SubtreeRootCacheTest {
    private final AtomicInteger reads = new AtomicInteger();
    private final MerkleTiles.Source tiles = (level, index) -> {
        reads.incrementAndGet();
        return Hash.over((level + "/" + index).getBytes(StandardCharsets.UTF_8));
    };
    private final SubtreeRootCache cached = new SubtreeRootCache(tiles);

    @Test
    void proofsAreTheSameWhileTheLogGrows() {
        Random random = new Random(7);
        for (long size = 1; size < 200_000; size += 1 + random.nextInt(2_000)) {
            long index = random.nextLong(size);
            assertThat(MerkleTiles.inclusion(cached, index, size)).isEqualTo(MerkleTiles.inclusion(tiles, index, size));
        }
    }

    @Test
    void aProofInALongLogReadsFewHashesAfterTheNextBlock() {
        MerkleTiles.inclusion(cached, 5, 1_000_000);
        assertThat(reads.getAndSet(0)).isGreaterThan(500);

        MerkleTiles.inclusion(cached, 200, 1_000_003);

        assertThat(reads.get()).isLessThan(40);
    }

    @Test
    void aFullCacheDropsWhatWasNotUsedForLongest() {
        LruCache<Integer, String> cache = new LruCache<>(6, String::length);
        cache.get(1, () -> "one");
        cache.get(2, () -> "two");
        cache.get(1, () -> "new");
        cache.get(6, () -> "six");

        assertThat(cache.get(1, () -> "new")).isEqualTo("one");
        assertThat(cache.get(2, () -> "new")).isEqualTo("new");
    }
}
