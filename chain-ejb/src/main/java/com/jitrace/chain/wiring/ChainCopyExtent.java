package com.jitrace.chain.wiring;

import com.jitrace.chain.adapter.segment.SegmentBlockStore;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Says what a copy of a chain up to a height consists of, while its node may run: the first bytes of some files, and a watermark. The watermark ends
 * the present epoch, so no copy ever signs what the original may have signed since; see {@link ChainRestorer}.
 */
public final class ChainCopyExtent {
    private static final long WAIT_MILLIS_MAX = 20_000;
    private static final long LOOK_EVERY_MILLIS = 200;

    private ChainCopyExtent() {}

    /**
     * Waits until the node has the height, which another node may have reached first.
     *
     * @return lines {@code <bytes> <path below chain/>}, and as the last line {@code watermark <content>}
     */
    public static List<String> lines(Path home, long height) throws IOException {
        Path folder = home.resolve("chain");
        Genesis genesis = Genesis.parse(Files.readAllBytes(folder.resolve("genesis.json")));
        long epoch = new ChainFolder(folder).epochs(genesis).documents().size();
        long end = System.nanoTime() + WAIT_MILLIS_MAX * 1_000_000;
        while (true) {
            try (SegmentBlockStore blocks = SegmentBlockStore.written(folder, genesis.chainId())) {
                if (blocks.certified() >= height) {
                    return lines(blocks, height, epoch);
                } else if (System.nanoTime() > end) {
                    throw new IOException("the chain in " + folder + " ends at height " + blocks.certified()
                            + ", but the database has seen height " + height
                            + ". After a power cut, start the node once before it is copied");
                }
            }
            pause();
        }
    }

    private static void pause() throws IOException {
        try {
            Thread.sleep(LOOK_EVERY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static List<String> lines(SegmentBlockStore blocks, long height, long epoch) throws IOException {
        List<String> lines = new ArrayList<>();
        blocks.extent(height).forEach((path, bytes) -> lines.add(bytes + " " + path));
        SigningWatermark signed = SigningWatermark.NONE;
        if (height > 0) {
            CheckpointText text = CheckpointCertificate.parse(blocks.certificate(height))
                    .orElseThrow(() -> new IOException("block " + height + " has no readable certificate"))
                    .checkpoint();
            signed = SigningWatermark.of(epoch, height, text);
        }
        lines.add("watermark " + new String(SegmentBlockStore.file(signed.closing(epoch)), StandardCharsets.UTF_8));
        return lines;
    }
}
