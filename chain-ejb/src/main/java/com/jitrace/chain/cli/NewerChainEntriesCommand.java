package com.jitrace.chain.cli;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.wiring.NewerBlockAppender;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * {@code since}: verifies a newer copy of a chain, and lists what it has after a block that both copies share.
 *
 * @param adopts whether the own copy, a data folder, also takes over the later blocks
 */
record NewerChainEntriesCommand(long height, String own, String newer, boolean adopts) {

    private interface BlockReader {
        void read(CertifiedBlock block) throws IOException;
    }

    void run(PrintStream out) throws IOException {
        try (ChainSource theirs = VerifyCommand.source(newer)) {
            compare(theirs);
            long last = verifiedHeight(theirs);
            ChainEntryListing summary = new ChainEntryListing();
            read(theirs, height, last, summary::add);
            if (adopts) {
                out.println(adopt(theirs, last, summary));
            }
            summary.lines().forEach(out::println);
        }
    }

    private void compare(ChainSource theirs) throws IOException {
        try (ChainSource ours = VerifyCommand.source(own)) {
            if (!ours.genesis().chainId().equals(theirs.genesis().chainId())) {
                throw new IOException(newer + " is another chain");
            }
            if (height > 0 && !Arrays.equals(block(ours, own), block(theirs, newer))) {
                throw new IOException(newer + " has another block " + height);
            }
        }
    }

    private String adopt(ChainSource theirs, long last, ChainEntryListing summary) throws IOException {
        try (NewerBlockAppender later = new NewerBlockAppender(Path.of(own), theirs.epochs())) {
            Optional<String> obstacle = later.obstacle(summary.changesValidators());
            if (obstacle.isPresent()) {
                return "not adopted: " + obstacle.get();
            }
            later.prepare();
            read(theirs, later.height(), last, later::append);
            return "adopted up to " + later.height();
        }
    }

    private byte[] block(ChainSource source, String place) throws IOException {
        return source.blocks(height).stream()
                .findFirst()
                .orElseThrow(() -> new IOException(place + " ends below block " + height))
                .body();
    }

    private long verifiedHeight(ChainSource source) throws IOException {
        try (VerificationWorkFolder workplace = VerificationWorkFolder.temporary()) {
            return switch (new ChainVerification(source, workplace, VerificationProgress.silent()).run()) {
                case ChainVerification.Sound sound -> sound.height();
                case ChainVerification.Corrupt corrupt ->
                    throw new IOException(newer + " is corrupt: " + corrupt.where());
                case ChainVerification.Fork fork -> throw new IOException(newer + " has a fork of " + fork.validator());
            };
        }
    }

    private void read(ChainSource source, long after, long last, BlockReader reader) throws IOException {
        long next = after + 1;
        while (next <= last) {
            List<ChainSource.Claim> claims =
                    source.blocks(next).stream().limit(last - next + 1).toList();
            if (claims.isEmpty()) {
                throw new IOException(newer + " has lost block " + next);
            }
            for (ChainSource.Claim claim : claims) {
                List<byte[]> leaves = BlockBody.decode(claim.body());
                reader.read(new CertifiedBlock(
                        next++, BlockHeader.parse(leaves.getLast()).time(), 0, leaves, claim.certificate()));
            }
        }
    }
}
