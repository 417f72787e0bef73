package com.jitrace.chain.node;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.util.Optional;

/** Checks at the start whether blocks, certificates and watermark can be the ones that this node wrote. */
record StoredChainStartupCheck(BlockStore blocks, NodeIdentity identity) {
    /** Why the heights do not match; empty if they do. Certificates above the watermark are normal if this node's signature is not in them. */
    Optional<String> misfit() throws IOException {
        SigningWatermark mark = blocks.watermark();
        boolean lost = blocks.certified() > mark.height() && signedAbove(mark.height());
        if (lost || blocks.height() - blocks.certified() > 1) {
            return Optional.of("heights do not fit: log " + blocks.height() + ", certificates " + blocks.certified()
                    + ", signed " + mark.height());
        }
        return Optional.empty();
    }

    /**
     * Why a node without peers cannot go on: it is not the only validator, or it is an older copy, whose key has signed blocks that only the
     * database knows. With peers it would fetch those, and not vote before.
     */
    Optional<String> unfitAlone(long height, ValidatorSet set) {
        if (Math.max(height, blocks.watermark().height()) < blocks.expected()) {
            return Optional.of("this chain ends at height " + height + ", but the database has seen height "
                    + blocks.expected() + ": an older copy of the chain was put in place. Put the newer one back,"
                    + " or restore database and chain from one backup");
        }
        return set.validators().size() > 1 || !identity.in(set)
                ? Optional.of("this node knows no other one, but the validators are " + set.names()
                        + ": it does not vote before it is told where they are (chain.jar peer)")
                : Optional.empty();
    }

    private boolean signedAbove(long mark) throws IOException {
        for (long height = blocks.certified(); height > mark; height--) {
            if (signed(height)) {
                return true;
            }
        }
        return false;
    }

    /** True if this node signed another root for the last block than its log has, and its signature is in the block's certificate. */
    boolean signedOtherwise(long height, CheckpointText text) throws IOException {
        SigningWatermark mark = blocks.watermark();
        return mark.height() == height && !mark.allows(text) && signed(height);
    }

    /**
     * True if this node's signature is in the certificate of a block that its watermark does not cover: the watermark is older than the signature.
     */
    boolean forgot(long height, CheckpointCertificate certificate) {
        return blocks.watermark().height() < height && signed(certificate);
    }

    private boolean signed(CheckpointCertificate certificate) {
        return certificate.lines().stream().anyMatch(line -> identity.made(line, certificate.checkpoint()));
    }

    private boolean signed(long height) throws IOException {
        return CheckpointCertificate.parse(blocks.certificate(height))
                .filter(this::signed)
                .isPresent();
    }
}
