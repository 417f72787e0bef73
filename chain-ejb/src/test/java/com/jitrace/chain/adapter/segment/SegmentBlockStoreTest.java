package com.jitrace.chain.adapter.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.chain.adapter.segment.SimulatedDisk.Fault;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Truncates and changes the files at every byte. */
class SegmentBlockStoreTest {
    private static final String CHAIN = "0123456789abcdef".repeat(4);
    private static final Hash ROOT = Hash.over("root".getBytes(StandardCharsets.US_ASCII));
    private static final Path SEGMENT = SimulatedDisk.FOLDER.resolve("segments/0000000000000001.log");
    private static final Path CERTIFICATES = SimulatedDisk.FOLDER.resolve("certificates/0000000000000001.log");
    private static final Path WATERMARK = SimulatedDisk.FOLDER.resolve("watermark");

    /** Hundreds of expected warnings would hide everything else in the test's output. */
    private static final Logger LOG = Logger.getLogger(SegmentBlockStore.class.getName());

    private final SimulatedDisk disk = new SimulatedDisk(new Random(1));

    @BeforeAll
    static void beQuiet() {
        LOG.setLevel(Level.OFF);
    }

    @AfterAll
    static void speakAgain() {
        LOG.setLevel(null);
    }

    private static byte[] body(long height) {
        return ("block " + height).repeat((int) height).getBytes(StandardCharsets.US_ASCII);
    }

    private static void settle(SegmentBlockStore blocks) throws IOException {
        long height = blocks.height() + 1;
        blocks.append(height * 10, body(height), new SigningWatermark(height, height * 10, ROOT));
        blocks.certify("note " + height);
    }

    private SegmentBlockStore open() throws IOException {
        return open(disk);
    }

    private static SegmentBlockStore open(SimulatedDisk machine) throws IOException {
        SegmentBlockStore blocks = machine.blocks(CHAIN);
        if (blocks.haltReason().isEmpty()) {
            blocks.makeDurable();
        }
        return blocks;
    }

    /** The files of a node that was stopped after three blocks. */
    private Map<Path, byte[]> three() throws IOException {
        try (SegmentBlockStore blocks = open()) {
            settle(blocks);
            settle(blocks);
            settle(blocks);
        }
        return disk.contents();
    }

    private static Map<Path, byte[]> with(Map<Path, byte[]> files, Path file, byte[] bytes) {
        Map<Path, byte[]> changed = new TreeMap<>(files);
        changed.put(file, bytes);
        return changed;
    }

    private static byte[] file(Map<Path, byte[]> files, Path name) {
        return files.getOrDefault(name, new byte[0]);
    }

    private static byte[] bent(byte[] bytes, int at) {
        byte[] bent = bytes.clone();
        bent[at] ^= 4;
        return bent;
    }

    /** A power failure while block 4 was written. Nothing was signed about it, so it is removed, and the next write works. */
    @Test
    void aBlockTornAtAnyByteBeforeItWasSignedIsCut() throws IOException {
        int whole = file(three(), SEGMENT).length;
        try (SegmentBlockStore blocks = open()) {
            blocks.append(40, body(4));
        }
        Map<Path, byte[]> four = disk.contents();
        byte[] bytes = file(four, SEGMENT);
        for (int length = whole; length < bytes.length; length++) {
            disk.replace(with(four, SEGMENT, Arrays.copyOf(bytes, length)));
            try (SegmentBlockStore blocks = open()) {
                assertThat(blocks.haltReason()).isEmpty();
                assertThat(blocks.height()).isEqualTo(3);
                settle(blocks);
            }
            assertThat(open().body(4)).isEqualTo(body(4));
        }
    }

    @Test
    void aSignedBlockTornAtAnyByteIsDoubtAndNothingIsTouched() throws IOException {
        Map<Path, byte[]> three = three();
        byte[] bytes = file(three, SEGMENT);
        for (int length = 0; length < bytes.length; length++) {
            byte[] torn = Arrays.copyOf(bytes, length);
            disk.replace(with(three, SEGMENT, torn));
            try (SegmentBlockStore blocks = open()) {
                assertThat(blocks.haltReason()).as("cut at " + length).isPresent();
                assertThatIOException().isThrownBy(blocks::makeDurable);
                assertThatIOException().isThrownBy(() -> blocks.append(40, body(4)));
            }
            assertThat(file(disk.contents(), SEGMENT)).isEqualTo(torn);
        }
    }

    @Test
    void aBentByteAnywhereIsDoubt() throws IOException {
        Map<Path, byte[]> three = three();
        for (Path file : new Path[] {SEGMENT, CERTIFICATES, WATERMARK}) {
            byte[] bytes = file(three, file);
            int lastNote = bytes.length - "note 3".length() - FrameFileReader.HEAD_BYTES;
            for (int at = 0; at < bytes.length; at++) {
                disk.replace(with(three, file, bent(bytes, at)));
                try (SegmentBlockStore blocks = SegmentBlockStore.look(disk, SimulatedDisk.FOLDER, CHAIN)) {
                    assertThat(blocks.haltReason().isPresent()).isEqualTo(!file.equals(WATERMARK));
                }
                if (!file.equals(CERTIFICATES) || at < lastNote) {
                    try (SegmentBlockStore blocks = open()) {
                        assertThat(blocks.haltReason()).as(file + " at " + at).isPresent();
                    }
                }
            }
        }
    }

    /** The files of a killed node end with reserved zeros. A changed byte among them is not a frame, and reading the folder must report it. */
    @Test
    void aBentByteInTheReservedZerosIsNamedAndCutOnlyIfAWriteCanHaveLeftItThere() throws IOException {
        SegmentBlockStore killed = open();
        settle(killed);
        settle(killed);
        Map<Path, byte[]> two = disk.contents();
        try (SegmentBlockStore blocks = SegmentBlockStore.look(disk, SimulatedDisk.FOLDER, CHAIN)) {
            assertThat(blocks.haltReason()).isEmpty();
        }
        for (Path file : new Path[] {SEGMENT, CERTIFICATES}) {
            byte[] bytes = file(two, file);
            assertThat(bytes).hasSize(2_048);
            for (int at = bytes.length - 1; at > 1_000; at -= 13) {
                disk.replace(with(two, file, bent(bytes, at)));
                try (SegmentBlockStore blocks = SegmentBlockStore.look(disk, SimulatedDisk.FOLDER, CHAIN)) {
                    assertThat(blocks.haltReason())
                            .hasValueSatisfying(why -> assertThat(why)
                                    .contains("stand behind byte")
                                    .contains(file.toString()));
                }
                try (SegmentBlockStore blocks = open()) {
                    assertThat(blocks.haltReason().isEmpty()).isEqualTo(file.equals(SEGMENT));
                    assertThat(blocks.height()).isEqualTo(2);
                }
            }
        }
    }

    /** The last certificate may be lost, because the node can sign the same text again. */
    @Test
    void aTornLastCertificateIsCut() throws IOException {
        Map<Path, byte[]> three = three();
        byte[] bytes = file(three, CERTIFICATES);
        int second = bytes.length - "note 3".length() - FrameFileReader.HEAD_BYTES;
        for (int length = second; length < bytes.length; length++) {
            disk.replace(with(three, CERTIFICATES, Arrays.copyOf(bytes, length)));
            try (SegmentBlockStore blocks = open()) {
                assertThat(blocks.haltReason()).isEmpty();
                assertThat(blocks.certified()).isEqualTo(2);
                blocks.certify("note 3");
                assertThat(blocks.certificate(3)).isEqualTo("note 3");
            }
        }
        disk.replace(with(three, CERTIFICATES, Arrays.copyOf(bytes, second - 1)));
        assertThat(open().haltReason()).isPresent();
    }

    @Test
    void aLostWatermarkOrAnotherChainsFilesAreDoubt() throws IOException {
        Map<Path, byte[]> three = three();
        assertThat(disk.blocks("f".repeat(64)).haltReason()).isPresent();
        three.remove(WATERMARK);
        disk.replace(three);
        assertThat(open().haltReason())
                .hasValueSatisfying(why -> assertThat(why).contains("no watermark"));
    }

    @Test
    void aNewFileBeginsWhenOneIsFullAndAFullOneEndsWithItsLastFrame() throws IOException {
        byte[] large = new byte[1_000];
        try (SegmentBlockStore blocks = open()) {
            for (int i = 1; i <= 18; i++) {
                large[0] = (byte) i;
                blocks.append(i, large);
            }
            assertThat(blocks.body(12)[0]).isEqualTo((byte) 12);
        }
        Map<Path, byte[]> files = disk.contents();
        int frame = FrameFileReader.HEAD_BYTES + large.length;
        assertThat(file(files, SEGMENT).length % frame).isEqualTo(("jitrace/v1/segment " + CHAIN + "\n").length());
        assertThat(files).containsKey(SEGMENT.resolveSibling("0000000000000013.log"));
        disk.replace(with(files, SEGMENT, Arrays.copyOf(file(files, SEGMENT), 5_000)));
        assertThat(open().haltReason())
                .hasValueSatisfying(why -> assertThat(why).contains("cut"));
    }

    @Test
    void aFileThatIsMissingBetweenOthersIsDoubt() throws IOException {
        try (SegmentBlockStore blocks = open()) {
            for (int i = 1; i <= 30; i++) {
                blocks.append(i, new byte[1_000]);
            }
        }
        Map<Path, byte[]> files = disk.contents();
        files.remove(SEGMENT.resolveSibling("0000000000000013.log"));
        disk.replace(files);
        assertThat(open().haltReason())
                .hasValueSatisfying(why -> assertThat(why).contains("not the file that follows"));
    }

    @Test
    void afterAFailedWriteNothingIsAppendedAnyMore() throws IOException {
        SegmentBlockStore blocks = open();
        settle(blocks);
        disk.plan(Fault.ERROR_WITHIN, 0);
        assertThatIOException().isThrownBy(() -> blocks.append(20, body(2)));
        assertThatIOException()
                .isThrownBy(() -> blocks.append(20, body(2)))
                .withMessageContaining("a write that did not finish");
        assertThat(blocks.height()).isEqualTo(1);
    }

    /**
     * A new process reads a block that exists only in memory, signs it, and the power fails. The block must survive, so it has to be written again
     * before it is signed.
     */
    @Test
    void aBlockThatOnlyMemoryHoldsIsDurableOnceItWasReadAgain() throws IOException {
        for (int seed = 0; seed < 50; seed++) {
            SimulatedDisk machine = new SimulatedDisk(new Random(seed));
            SegmentBlockStore blocks = open(machine);
            settle(blocks);
            machine.plan(seed % 2 == 0 ? Fault.CUT_BEFORE : Fault.ERROR_WITHIN, 1);
            assertThatThrownBy(() -> blocks.append(20, body(2))).hasMessageContaining("sync");
            machine.start(false);
            assertThat(open(machine).height()).isEqualTo(2);
            machine.start(true);
            assertThat(open(machine).height()).isEqualTo(2);
        }
    }
}
