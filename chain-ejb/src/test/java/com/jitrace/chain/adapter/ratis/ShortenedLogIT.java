package com.jitrace.chain.adapter.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower returns without entries that it had acknowledged, to a leader that still counts on them. */
@Tag("deep-chain")
class ShortenedLogIT {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({"0, 60", "130, 110"})
    void aFollowerWhoseLogWasCutGetsEntriesAgain(int inClosedFile, int inOpenFile) throws Exception {
        try (ThreeServers three = new ThreeServers(home)) {
            fillClosedFile(inClosedFile, three);
            String follower = followerWith(inOpenFile, three);
            List<Path> snapshots = files(follower, "snapshot");
            three.stop(follower);
            for (Path snapshot : files(follower, "snapshot")) {
                // a killed process takes no last snapshot
                if (!snapshots.contains(snapshot)) {
                    Files.delete(snapshot);
                }
            }
            Path log = files(follower, "log_inprogress").getFirst();
            Files.write(log, Arrays.copyOf(Files.readAllBytes(log), (int) Files.size(log) / 2));

            assertCatchesUp(follower, three);
        }
    }

    /** The remedy that a node names if Raft's files cannot be read. The leader deletes a closed file of 550 entries at its next snapshot. */
    @ParameterizedTest
    @ValueSource(ints = {0, 550})
    void aFollowerWhoseFolderWasMovedAsideGetsEntriesAgain(int inClosedFile) throws Exception {
        try (ThreeServers three = new ThreeServers(home)) {
            fillClosedFile(inClosedFile, three);
            String follower = followerWith(110, three);
            three.stop(follower);
            Files.move(home.resolve(follower), home.resolve("aside"));

            assertCatchesUp(follower, three);
        }
    }

    /** Each term has its own file. */
    private static void fillClosedFile(int entries, ThreeServers three) throws Exception {
        order(three, entries);
        long term = three.leader().term();
        three.until("a new term", () -> {
            boolean closed = entries == 0 || three.leader().term() > term;
            if (!closed) {
                three.leader().handOver(ThreeServers.NAMES);
            }
            return closed;
        });
    }

    private static String followerWith(int entries, ThreeServers three) throws Exception {
        order(three, entries);
        three.order("last");
        String follower = three.leader().leader().equals(Optional.of("v1")) ? "v2" : "v1";
        three.upTo("last", follower);
        return follower;
    }

    private static void assertCatchesUp(String follower, ThreeServers three) throws Exception {
        // after ten errors the leader pauses between its tries
        order(three, 30);
        three.start(follower);
        three.order("new");
        three.until(
                follower + " gets the new entry", () -> three.heard(follower).contains("new"));
        assertThat(three.one(follower).trouble()).isEmpty();
    }

    private static void order(ThreeServers three, int entries) throws Exception {
        for (int i = 0; i < entries; i++) {
            three.order("entry " + i);
        }
    }

    private List<Path> files(String node, String prefix) throws IOException {
        try (Stream<Path> all = Files.walk(home.resolve(node))) {
            return all.filter(file -> String.valueOf(file.getFileName()).startsWith(prefix))
                    .toList();
        }
    }
}
