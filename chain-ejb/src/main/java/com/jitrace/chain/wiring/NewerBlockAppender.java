package com.jitrace.chain.wiring;

import com.jitrace.chain.adapter.segment.SegmentBlockStore;
import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Appends the verified blocks of a newer copy to a stopped node's chain. As in a backup, the watermark ends the present epoch. */
public final class NewerBlockAppender implements AutoCloseable {
    private final Path home;
    private final ChainFolder folder;
    private final EpochDocuments own;
    private final EpochDocuments newer;
    private final FileChannel lock;
    private final SegmentBlockStore blocks;

    /** @param newer the epochs of the newer copy */
    public NewerBlockAppender(Path home, EpochDocuments newer) throws IOException {
        this.home = home;
        this.newer = newer;
        folder = new ChainFolder(home.resolve("chain"));
        Genesis genesis = Genesis.parse(Files.readAllBytes(folder.path().resolve("genesis.json")));
        own = folder.epochs(genesis);
        lock = folder.lock();
        blocks = SegmentBlockStore.open(folder.path(), genesis.chainId());
    }

    public long height() {
        return blocks.certified();
    }

    /**
     * Why the chain could not go on after the later blocks; empty if it can.
     *
     * @param changesValidators whether one of them adds or removes a validator
     */
    public Optional<String> obstacle(boolean changesValidators) throws IOException {
        if (!newer.documents().containsAll(own.documents())) {
            return Optional.of("this copy has begun a new epoch already");
        } else if (blocks.height() > blocks.certified()) {
            return Optional.of("this copy ends with a block that is not final");
        }
        boolean otherKeys =
                changesValidators || newer.documents().size() > own.documents().size();
        return otherKeys && !ChainRestorer.knowsNodesElsewhere(home)
                ? Optional.of("the validators have changed since, and this copy lacks their keys")
                : Optional.empty();
    }

    /** Call it once, before the first block. */
    public void prepare() throws IOException {
        blocks.makeDurable();
        for (EpochDocument document : newer.documents()) {
            folder.install(document);
        }
    }

    public void append(CertifiedBlock block) throws IOException {
        CheckpointText text =
                CheckpointCertificate.parse(block.certificate()).orElseThrow().checkpoint();
        long epoch = newer.documents().size();
        blocks.append(
                text.size() - block.leaves().size(),
                BlockBody.encode(block.leaves()),
                SigningWatermark.of(epoch, block.height(), text).closing(epoch));
        blocks.certify(block.certificate());
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            blocks.close();
        }
    }
}
