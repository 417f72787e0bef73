package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.MemberFolderCreator;
import com.jitrace.chain.wiring.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A second web node and the validator that it follows, with real files and sockets. */
class CatchUpStateTest {
    private static final Duration SHORT = Duration.ofMillis(1);
    private static final Duration LONG = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    private final List<String> told = new ArrayList<>();

    private ChainNode open(String name) throws IOException {
        return ChainNode.open(new NodeSettings(folder.resolve(name), "second.test/jitrace", true));
    }

    @BeforeEach
    void join() throws IOException, InterruptedException {
        try (ChainNode first = open("first")) {
            assertThat(first.node().awaitBlockAfter(0, LONG.toMillis())).isTrue();
        }
        MemberFolderCreator.Joined joined = MemberFolderCreator.join(folder.resolve("second"), folder.resolve("first"));
        MemberFolderCreator.tell(folder.resolve("first"), joined.vkey().name(), joined.order(), joined.peer());
    }

    @Test
    void aStartWaitsForTheBlocksAndTheQuorum() throws IOException, InterruptedException {
        try (ChainNode first = open("first");
                ChainNode second = open("second")) {
            long seen = first.node().head().height();
            CatchUpState catchUpState = new CatchUpState(second.node(), () -> seen, LONG);
            catchUpState.await(told::add);
            assertThat(second.node().head().height()).isGreaterThanOrEqualTo(seen);
            assertThat(second.node().standstill()).isEmpty();
            assertThat(catchUpState.lack()).isEmpty();
        }
    }

    @Test
    void aNodeWithoutBlocksThatHearsNobodyStartsAndSaysWhatToDo() throws IOException, InterruptedException {
        try (ChainNode second = open("second")) {
            CatchUpState catchUpState = new CatchUpState(second.node(), () -> 17, SHORT);
            catchUpState.await(told::add);
            assertThat(told).isEmpty();
            assertThat(catchUpState.lack().orElseThrow()).contains("have seen 17", "chain.jar peer");
            assertThat(new CatchUpState(second.node(), () -> 0, SHORT).lack()).isEmpty();
        }
    }

    @Test
    void aNodeThatFetchesSlowlyIsOfNoUseUntilItHasCaughtUpOnce() throws InterruptedException {
        SlowNode slow = new SlowNode(3, 103);
        CatchUpState catchUpState = new CatchUpState(slow.gateway(), () -> slow.others, SHORT);
        assertThat(catchUpState.lack()).contains("catching up: block 3 of 103");
        slow.hears = false;
        assertThat(catchUpState.lack()).as("nobody has newer blocks for it").isEmpty();
        slow.hears = true;
        slow.blocksALook = 20;
        catchUpState.await(told::add);
        assertThat(slow.height).as("each block renews the patience").isEqualTo(103);
        assertThat(told).first().isEqualTo("catching up: block 23 of 103");
        slow.blocksALook = 0;
        slow.others = 200;
        assertThat(catchUpState.lack()).isEmpty();
    }
}
