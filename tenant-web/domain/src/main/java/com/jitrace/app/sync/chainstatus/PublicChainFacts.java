package com.jitrace.app.sync.chainstatus;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** What public pages say about the chain. It is kept for some seconds, because each item's page asks. */
@ApplicationScoped
public class PublicChainFacts {
    private static final Logger LOG = Logger.getLogger(PublicChainFacts.class.getName());
    private static final Duration KEPT = Duration.ofSeconds(5);
    private static final int NEWEST_BLOCKS = 5;

    /** @param root of the log after it, base64 */
    public record BlockLine(long height, long time, long size, String root) {}

    private final LoadingCache<ChainGateway, ChainNetworkStatus> network =
            Caffeine.newBuilder().expireAfterWrite(KEPT).build(ChainGateway::network);
    private final LoadingCache<ChainGateway, List<BlockLine>> blocks =
            Caffeine.newBuilder().expireAfterWrite(KEPT).build(PublicChainFacts::newest);
    private final ChainGateway chain;
    private volatile String id = "";

    @Inject
    PublicChainFacts(ChainGateway chain) {
        this.chain = chain;
    }

    public String chainId() {
        if (id.isEmpty()) {
            id = chain.genesis().chainId();
        }
        return id;
    }

    public ChainNetworkStatus network() {
        return network.get(chain);
    }

    /** Whether this node alone certifies blocks; false when its state cannot be read. */
    public boolean isOnlyValidator() {
        try {
            ChainNetworkStatus state = network();
            return state.validating() && state.validators().size() == 1;
        } catch (RuntimeException e) {
            LOG.log(Level.FINE, "the validators could not be read", e);
            return false;
        }
    }

    /** An item's page must not fail with the node, so the genesis answers when the node's state cannot be read. */
    public boolean hasOneValidator() {
        try {
            return network().validators().size() == 1;
        } catch (RuntimeException e) {
            LOG.log(Level.FINE, "the validators could not be read", e);
            return chain.genesis().validatorSet().validators().size() == 1;
        }
    }

    /** Newest first. */
    public List<BlockLine> newestBlocks() {
        return blocks.get(chain);
    }

    private static List<BlockLine> newest(ChainGateway chain) {
        return chain.blocks(chain.head().height() - NEWEST_BLOCKS + 1, NEWEST_BLOCKS).reversed().stream()
                .map(block -> {
                    CheckpointText signed = CheckpointCertificate.parse(block.certificate())
                            .orElseThrow()
                            .checkpoint();
                    return new BlockLine(
                            block.height(),
                            block.time(),
                            signed.size(),
                            Base64.getEncoder().encodeToString(signed.root().bytes()));
                })
                .toList();
    }
}
