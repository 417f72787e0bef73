package com.jitrace.chain.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ValidatorCount;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.chain.validator.Vote;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Validators are counted by their signatures, on a chain that is idle unless a test says otherwise. */
class ValidatorCountTest extends Cluster {
    private static final ValidatorCount ALL = new ValidatorCount(4, 3, 4, List.of(), true);
    private static final ValidatorCount WITHOUT_V4 = new ValidatorCount(4, 3, 3, List.of("v4"), true);

    @BeforeEach
    void theChainRuns() throws InterruptedException {
        turns(5);
    }

    private void seconds(int seconds) throws InterruptedException {
        for (int i = 0; i < seconds; i++) {
            now += 700;
            turns(3);
        }
    }

    private ValidatorCount countAt(String name) {
        return ValidatorCount.of(member(name).node().network());
    }

    @Test
    void allCountOnAnIdleChainThoughACertificateHoldsOnlyAQuorum() throws InterruptedException {
        for (int second = 0; second < 200; second++) {
            seconds(1);
            assertThat(members)
                    .allSatisfy(member -> assertThat(countAt(member.name)).isEqualTo(ALL));
        }
        assertThat(lastCertificate().lines()).hasSize(3);
    }

    @Test
    void aSilentValidatorIsMissingUntilItSignsAgain() throws InterruptedException {
        cut.add("v4");
        seconds(82);
        assertThat(countAt("v1")).isEqualTo(WITHOUT_V4);
        assertThat(countAt("v1").sentence())
                .isEqualTo("3 of 4 validators sign, and a block needs 3. No signature for 80 seconds from v4");

        cut.clear();
        seconds(5);
        assertThat(countAt("v1")).as("it has only caught up").isEqualTo(WITHOUT_V4);
        submitted("v1", "brand");
        seconds(1);
        assertThat(countAt("v1")).isEqualTo(ALL);
    }

    @Test
    void aValidatorThatAnswersAndFollowsButDoesNotVoteIsMissing() throws InterruptedException {
        withoutOrdering.add("v4");
        seconds(82);

        assertAllEqual();
        assertThat(member("v1").node().network().validators()).allMatch(ChainNetworkStatus.Validator::heard);
        assertThat(countAt("v1")).isEqualTo(WITHOUT_V4);
        assertThat(countAt("v4")).isEqualTo(WITHOUT_V4);
    }

    @Test
    void aHaltedValidatorThatAnswersIsMissing() throws InterruptedException {
        upgraded.addAll(List.of("v2", "v3"));
        member("v4").node().step();
        upgraded.clear();
        seconds(82);

        assertThat(member("v4").node().head().haltReason()).isPresent();
        assertThat(member("v1").node().network().validators()).allMatch(ChainNetworkStatus.Validator::heard);
        assertThat(countAt("v1")).isEqualTo(WITHOUT_V4);
    }

    @Test
    void neitherAForgedVoteNorOneForAnotherBlockCounts() throws InterruptedException {
        cut.add("v4");
        seconds(82);
        CheckpointText certified = lastCertificate().checkpoint();

        sendAsV4(certified, "another key");
        sendAsV4(new CheckpointText(certified.origin(), certified.size(), Hash.over(new byte[1])), "v4");
        assertThat(countAt("v1")).isEqualTo(WITHOUT_V4);

        sendAsV4(certified, "v4");
        assertThat(countAt("v1"))
                .as("a vote that arrives after the certificate")
                .isEqualTo(ALL);
    }

    @Test
    void aStandstillBlamesNoSingleValidator() throws InterruptedException {
        withoutOrdering.addAll(List.of("v3", "v4"));
        for (int second = 0; second < 82; second++) {
            seconds(1);
            assertThat(countAt("v1")).matches(count -> count.missing().isEmpty() || count.standsStill());
        }
        assertThat(countAt("v1").standsStill()).isTrue();
    }

    @Test
    void batchesAreRefusedWhileTooFewSignThoughAllAnswer() throws InterruptedException {
        withoutOrdering.add("v4");
        seconds(82);
        withoutOrdering.add("v3");
        cut.add("v3");
        SignedBatch accepted = submitted("v1", "accepted");
        seconds(7);
        assertThat(member("v1").node().submit(introduction("refused")))
                .isEqualTo(new BatchSubmissionResult.Busy(5_000, "2 of 4 validators sign, and a block needs 3"));

        withoutOrdering.remove("v4");
        seconds(3);
        assertThat(isFinal("v1", accepted)).isTrue();
        assertThat(member("v1").node().standstill()).isEmpty();
    }

    @Test
    void aValidatorThatIsBackButHasNotSignedYetCausesNoRefusal() throws InterruptedException {
        cut.add("v4");
        seconds(82);
        cut.clear();
        cut.add("v3");
        seconds(10);
        assertThat(countAt("v1").missing()).containsExactly("v4");
        assertThat(member("v1").node().standstill()).isEmpty();
    }

    @Test
    void aNodeThatHasJustStartedCallsNobodyMissing() throws InterruptedException {
        cut.add("v4");
        seconds(82);
        member("v2").boot();

        assertThat(countAt("v2")).isEqualTo(new ValidatorCount(4, 3, 3, List.of(), true));
        assertThat(countAt("v2").isKnown()).isFalse();
        seconds(82);
        assertThat(countAt("v2")).isEqualTo(WITHOUT_V4);
    }

    private CheckpointCertificate lastCertificate() {
        Member first = member("v1");
        return CheckpointCertificate.parse(
                        first.blocks.certificate(first.node().head().height()))
                .orElseThrow();
    }

    private void sendAsV4(CheckpointText text, String key) {
        Vote vote = new Vote(text, NoteSignatureLine.sign(text.text(), "v4", World.key(key)));
        member("v1")
                .listener
                .heard("v4", new PeerMessage.Standing(0, Optional.empty(), now, Optional.of(vote.note()), 0, 0));
    }
}
