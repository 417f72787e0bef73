package com.jitrace.chain.adapter.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockJournalTest {
    private static final String CHAIN = "0123456789abcdef".repeat(4);
    private static final Path JOURNAL = SimulatedDisk.FOLDER.resolve("journal/0000000000000001.log");

    private static byte[] body(long height) {
        return ("block " + height).getBytes(StandardCharsets.US_ASCII);
    }

    private static SigningWatermark mark(long height) {
        return new SigningWatermark(height, height * 10, Hash.ZERO);
    }

    private static SegmentBlockStore with(int count, SegmentBlockStore blocks) throws IOException {
        blocks.makeDurable();
        more(count, blocks);
        return blocks;
    }

    private static void more(int count, SegmentBlockStore blocks) throws IOException {
        for (int i = 0; i < count; i++) {
            long height = blocks.height() + 1;
            blocks.append(height * 10, body(height), mark(height));
            blocks.certify("note " + height);
        }
    }

    @Test
    void aBlockWithItsWatermarkAndCertificateTakesOneSync() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(new Random(1));
        SegmentBlockStore blocks = with(1, disk.blocks(CHAIN));
        long before = disk.syncs();
        more(10, blocks);
        assertThat(disk.syncs() - before).isEqualTo(10);
    }

    @Test
    void aPowerCutTakesAtMostTheLastCertificateAndNotOneThatWasSynced() throws IOException {
        int lost = 0;
        for (int count = 1; count <= 150; count++) {
            SimulatedDisk disk = new SimulatedDisk(new Random(count));
            SegmentBlockStore blocks = with(count, disk.blocks(CHAIN));
            boolean synced = count % 2 == 0;
            if (synced) {
                blocks.sync();
            }
            disk.start(true);
            SegmentBlockStore again = disk.blocks(CHAIN);
            assertThat(again.haltReason()).isEmpty();
            assertThat(again.watermark()).isEqualTo(mark(count));
            assertThat(again.certified()).isBetween(synced ? count : count - 1L, (long) count);
            lost += (int) (count - again.certified());
            again.makeDurable();
            assertThat(disk.contents()).doesNotContainKey(JOURNAL);
            disk.start(true);
            SegmentBlockStore third = disk.blocks(CHAIN);
            for (int height = 1; height <= count; height++) {
                assertThat(third.body(height)).isEqualTo(body(height));
            }
        }
        assertThat(lost).isPositive();
    }

    @Test
    void aCleanStopLeavesNoJournal() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(new Random(1));
        SegmentBlockStore blocks = with(3, disk.blocks(CHAIN));
        assertThat(disk.contents()).containsKey(JOURNAL);
        blocks.close();
        disk.start(true);
        assertThat(disk.contents()).doesNotContainKey(JOURNAL);
        assertThat(disk.blocks(CHAIN).watermark()).isEqualTo(mark(3));
    }

    @Test
    void aDamagedStepBeforeTheLastOneHaltsTheNode() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(new Random(1));
        with(3, disk.blocks(CHAIN));
        Map<Path, byte[]> files = disk.contents();
        byte[] journal = files.getOrDefault(JOURNAL, new byte[0]);
        journal[new String(journal, StandardCharsets.ISO_8859_1).indexOf("block 2")] ^= 1;
        disk.replace(files);
        assertThat(disk.blocks(CHAIN).haltReason())
                .hasValueSatisfying(why -> assertThat(why).contains("wrong checksum", "journal"));
    }

    /** Found by the simulation: an empty file stood behind the block, so it could not be cut. */
    @Test
    void aBlockThatLostItsCertificateAtTheEndOfAFileCanBeReplaced() throws IOException {
        byte[] large = new byte[13_000];
        int replaced = 0;
        for (int seed = 0; seed < 200; seed++) {
            SimulatedDisk disk = new SimulatedDisk(new Random(seed));
            SegmentBlockStore blocks = with(0, disk.blocks(CHAIN));
            blocks.append(10, large);
            blocks.watermark(mark(1));
            blocks.certify("note 1");
            disk.plan(SimulatedDisk.Fault.CUT_BEFORE, seed % 10);
            assertThatThrownBy(() -> blocks.append(20, body(2))).isInstanceOf(PowerCut.class);
            disk.start(true);
            SegmentBlockStore again = with(0, disk.blocks(CHAIN));
            if (again.certified() == 0) {
                again.replace(10, body(1), "note 1");
                assertThat(again.body(1)).isEqualTo(body(1));
                replaced++;
            }
        }
        assertThat(replaced).isPositive();
    }

    /** A client's thread syncs the certificate that it is about to see. */
    @Test
    void anInterruptedThreadSyncsAndTheFilesStayOpen(@TempDir Path folder) throws IOException {
        try (SegmentBlockStore blocks = with(1, SegmentBlockStore.open(folder, CHAIN))) {
            Thread.currentThread().interrupt();
            try {
                blocks.sync();
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
            more(1, blocks);
            assertThat(blocks.certificate(2)).isEqualTo("note 2");
        }
    }
}
