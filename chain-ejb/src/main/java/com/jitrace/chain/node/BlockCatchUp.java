package com.jitrace.chain.node;

import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.propose.OrderedBlockBody;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Optional;

/** Takes over blocks that other nodes have certified. It works under the lock of the {@link BlockPipeline}. */
final class BlockCatchUp {
    private static final System.Logger LOG = System.getLogger(BlockCatchUp.class.getName());

    /** What happened to a certified block that another node sent. */
    enum Result {
        ADOPTED,
        /** Not the next height, or this node accepts no blocks at present. */
        NOT_NEXT,
        /** The block is invalid or has no valid certificate: the sender is faulty. */
        WRONG
    }

    private final BlockPipeline chain;
    private final CertifiedChain certified;
    private final BlockStore blocks;

    BlockCatchUp(BlockPipeline chain, BlockStore blocks) {
        this.chain = chain;
        this.certified = chain.certified();
        this.blocks = blocks;
    }

    /** Accepts a block that others certified, after validating it completely. It replaces another block that waits for votes here. */
    Result adopt(PeerMessage.Certified sent) {
        synchronized (chain) {
            return OrderedBlockBody.read(sent.body())
                    .map(body -> adopt(body, sent.note()))
                    .orElse(Result.WRONG);
        }
    }

    private Result adopt(OrderedBlockBody body, String note) {
        if (chain.haltReason().isPresent()
                || chain.isClosed()
                || body.header().height() != chain.tip().height() + 1) {
            return Result.NOT_NEXT;
        }
        try {
            Optional<ExecutedBlock> voted = chain.votedFor(body.bytes());
            Optional<ExecutedBlock> block = voted.or(() -> certified.successor(body));
            Optional<CheckpointCertificate> certificate = block.flatMap(b -> certified.certificate(note, b));
            if (certificate.isEmpty()) {
                return Result.WRONG;
            }
            if (voted.isEmpty()) {
                certified.remembers(block.get(), certificate.get());
                append(block.get(), certificate.get());
            }
            chain.settle(block.get(), certificate.get());
            return Result.ADOPTED;
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.ERROR, "adopting a block", e);
            chain.halt("adopting height " + (chain.tip().height() + 1) + " failed: " + e.getMessage());
            return Result.NOT_NEXT;
        }
    }

    private void append(ExecutedBlock block, CheckpointCertificate certificate) throws IOException {
        if (blocks.height() > chain.tip().height()) {
            LOG.log(
                    Level.WARNING,
                    "height " + (chain.tip().height() + 1) + ": another block than this node's was certified;"
                            + " this node votes again at log sizes above "
                            + blocks.watermark().size());
            blocks.replace(block.firstIndex(), block.body(), certificate.note());
        } else {
            blocks.append(block.firstIndex(), block.body());
        }
    }
}
