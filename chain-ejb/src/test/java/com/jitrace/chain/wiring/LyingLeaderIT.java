package com.jitrace.chain.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.adapter.segment.SegmentBlockStore;
import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.gateway.LeaderFault;
import com.jitrace.rules.TestSize;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four real validators under load; whoever leads begins to lie, and does not stop before the others have gone on without it. */
@Tag("deep-chain")
class LyingLeaderIT {
    private static final int ROUNDS = TestSize.of("four.lies", 3, 1);
    private static final int LOAD_MILLIS = 500;

    @Test
    void theOthersPutItOutAndNothingIsLost(@TempDir Path folder) throws Exception {
        Path deaf = Files.createDirectory(folder.resolve("classes"));
        LyingSubject.DEAF.compile(deaf, ChildJvm.CLASS_PATH);
        try (Four four = new Four(folder, 4, LOAD_MILLIS)) {
            for (Four.Member member : four.members) {
                member.program = LyingSubject.class;
                member.classPath = deaf + File.pathSeparator + ChildJvm.CLASS_PATH;
            }
            four.startAll();
            for (int round = 0; round < ROUNDS; round++) {
                for (LeaderFault fault : LeaderFault.values()) {
                    // A busy machine may cost a validator the lead before it can lie; the next leader then takes its
                    // part.
                    for (int leaders = 1; !lie(four, fault); leaders++) {
                        assertThat(leaders)
                                .as("leaders whose %s was not reported", fault)
                                .isLessThan(2);
                    }
                }
            }
            four.endLevel();
            four.stopAndCheck();
        }
    }

    /** Returns whether each honest node told its operators of this fault. */
    private static boolean lie(Four four, LeaderFault fault) throws IOException, InterruptedException {
        awaitFinal(four.members);
        String name = leader(four);
        Four.Member liar = four.members.get(four.genesis.validators().stream()
                .map(VerificationKey::name)
                .toList()
                .indexOf(name));
        List<Four.Member> honest = four.members.stream().filter(m -> m != liar).toList();
        Path order = Files.createFile(liar.home.resolve(fault.name()));
        long millis = awaitFinal(honest);
        awaitFinal(honest);
        assertThat(leader(four)).isNotEqualTo(name);
        boolean told =
                honest.stream().allMatch(m -> m.log().contains("shun their leader " + name + ": it " + fault.words()));
        Files.delete(order);
        if (told) {
            System.out.println(
                    "the leader " + fault.words() + ": a batch of each honest node was final after " + millis + " ms");
        }
        return told;
    }

    /** Waits until each of them has a final batch that was due after now, and returns the milliseconds. */
    private static long awaitFinal(List<Four.Member> members) throws InterruptedException {
        long now = System.currentTimeMillis();
        Four.await("a new batch of each is final", () -> members.stream().allMatch(m -> m.lastFinalDue > now));
        return System.currentTimeMillis() - now;
    }

    private static String leader(Four four) throws IOException {
        try (SegmentBlockStore blocks = four.members.getFirst().blocks()) {
            return BlockHeader.parse(
                            BlockBody.decode(blocks.body(blocks.certified())).getLast())
                    .proposer();
        }
    }
}
