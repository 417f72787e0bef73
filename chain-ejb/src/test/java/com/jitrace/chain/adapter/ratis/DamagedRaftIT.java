package com.jitrace.chain.adapter.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.node.propose.BlockOrdering;
import com.jitrace.chain.wiring.OwnPorts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Raft's own files are damaged while the node is stopped: the node must say so and how to repair it; it must neither hang nor continue. */
@Tag("deep-chain")
class DamagedRaftIT {
    @TempDir
    Path home;

    private RatisOrdering started() throws IOException {
        RatisOrdering ordering = new RatisOrdering(new RatisOrdering.Settings(
                home.resolve("ratis"),
                "ab".repeat(32),
                0,
                "v1",
                Map.of("v1", "127.0.0.1:" + OwnPorts.next()),
                Set.of("v1"),
                Optional.empty()));
        ordering.start((ofTerm, body) -> BlockOrdering.Taking.DONE);
        return ordering;
    }

    private static boolean orders(RatisOrdering ordering)
            throws InterruptedException, ExecutionException, TimeoutException {
        while (!ordering.leads()) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        return ordering.propose("body".getBytes(StandardCharsets.US_ASCII)).get(2, TimeUnit.MINUTES);
    }

    private Path file(String name) throws IOException {
        try (Stream<Path> all = Files.walk(home.resolve("ratis"))) {
            return all.filter(f -> f.getFileName().toString().matches(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void assertTroubledUntilMovedAside() throws Exception {
        try (RatisOrdering damaged = started()) {
            assertThat(damaged.trouble())
                    .hasValueSatisfying(why -> assertThat(why)
                            .contains("cannot be read", home.resolve("ratis").toString(), "move that folder aside"));
            assertThat(damaged.leads()).isFalse();
        }
        Files.move(home.resolve("ratis"), home.resolve("aside"));
        try (RatisOrdering again = started()) {
            assertThat(again.trouble()).isEmpty();
            assertThat(orders(again)).isTrue();
        }
    }

    @Test
    void itsNoteOfTermAndVoteIsCut() throws Exception {
        try (RatisOrdering ordering = started()) {
            assertThat(orders(ordering)).isTrue();
        }
        Path note = file("raft-meta$");
        byte[] bytes = Files.readAllBytes(note);
        Files.write(note, Arrays.copyOf(bytes, bytes.length / 2));
        assertTroubledUntilMovedAside();
    }

    /** Ratis leaves the file like this if it writes a new term on a full disk. */
    @Test
    void anEmptyNoteOfTermAndVoteNeedsNoOperator() throws Exception {
        try (RatisOrdering ordering = started()) {
            assertThat(orders(ordering)).isTrue();
        }
        Files.write(file("raft-meta$"), new byte[0]);
        try (RatisOrdering again = started()) {
            assertThat(again.trouble()).isEmpty();
            assertThat(orders(again)).isTrue();
        }
        assertThat(home.resolve("ratis.unfinished.1")).isNotEmptyDirectory();
    }

    @Test
    void aBitOfItsLogIsFlipped() throws Exception {
        try (RatisOrdering ordering = started()) {
            assertThat(orders(ordering)).isTrue();
        }
        try (RandomAccessFile log = new RandomAccessFile(file("log_.*").toFile(), "rw")) {
            log.seek(20);
            int old = log.read();
            log.seek(20);
            log.write(old ^ 4);
        }
        assertTroubledUntilMovedAside();
    }

    /**
     * Ratis starts a new log file with every leader and deletes old ones after 1,024 entries. Then only its snapshot tells how far this node got.
     */
    @Test
    void itsNotesOfHowFarItGotAreZeroed() throws Exception {
        for (int round = 0; round < 2; round++) {
            try (RatisOrdering ordering = started()) {
                for (int i = 0; i < 1_200; i++) {
                    assertThat(orders(ordering)).isTrue();
                }
            }
        }
        assertThat(file("log_.*").getFileName().toString())
                .as("the first file is gone")
                .doesNotStartWith("log_0-");
        try (Stream<Path> all = Files.walk(home.resolve("ratis"))) {
            for (Path note : all.filter(f -> f.toString().endsWith(".md5")).toList()) {
                Files.write(note, new byte[(int) Files.size(note)]);
            }
        }
        assertTroubledUntilMovedAside();
    }
}
