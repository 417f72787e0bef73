package com.jitrace.app.sync.routing;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainHead;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/** Reads and parses a certified block once, for the routing and for all organisations that it concerns. */
@ApplicationScoped
public class ParsedBlockCache {
    /** Of the blocks as they are stored; parsed, they take about as much. */
    private static final long BYTES_MAX = 8L << 20;

    private record Parsed(BlockEntrySlice block, int bytes) {}

    private final ChainGateway chain;
    private final Cache<Long, Parsed> recent = Caffeine.newBuilder()
            .maximumWeight(BYTES_MAX)
            .weigher((Long height, Parsed parsed) -> parsed.bytes())
            .expireAfterAccess(Duration.ofSeconds(10))
            .executor(Runnable::run)
            .build();

    @Inject
    ParsedBlockCache(ChainGateway chain) {
        this.chain = chain;
    }

    /** The newest certified block that this node has. */
    public ChainHead head() {
        return chain.head();
    }

    /** The whole block; it must not be above the head. */
    public BlockEntrySlice at(long height) {
        return recent.get(height, this::parse).block();
    }

    private Parsed parse(long height) {
        CertifiedBlock block = chain.blocks(height, 1).getFirst();
        return new Parsed(
                BlockEntrySlice.whole(block),
                block.leaves().stream().mapToInt(leaf -> leaf.length).sum());
    }
}
