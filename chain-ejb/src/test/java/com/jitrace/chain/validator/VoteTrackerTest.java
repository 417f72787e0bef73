package com.jitrace.chain.validator;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.Hash;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VoteTrackerTest {
    private static final CheckpointText TEN = text(10, Hash.hex(World.hash("root")));

    private final VoteTracker votes = new VoteTracker();

    private static ValidatorSet set(int n) {
        return new ValidatorSet(IntStream.rangeClosed(1, n)
                .mapToObj(i -> new VerificationKey("v" + i, World.publicKey("v" + i)))
                .toList());
    }

    private static CheckpointText text(long size, Hash root) {
        return new CheckpointText("test.example/jitrace", size, root);
    }

    private static Vote vote(String name, CheckpointText text) {
        return new Vote(text, NoteSignatureLine.sign(text.text(), name, World.key(name)));
    }

    private Optional<Equivocation> hear(Vote vote) {
        return votes.hear(set(4), vote.line().name(), vote);
    }

    @Test
    void aQuorumOfDifferentValidatorsMakesACertificateInTheirOrder() {
        hear(vote("v4", TEN));
        hear(vote("v4", TEN));
        hear(vote("v2", text(11, Hash.ZERO)));
        hear(vote("stranger", TEN));
        hear(vote("v2", TEN));
        assertThat(votes.certificate(set(4), TEN)).isEmpty();
        hear(vote("v1", TEN));
        assertThat(votes.certificate(set(4), TEN).orElseThrow().lines())
                .extracting(NoteSignatureLine::name)
                .isEqualTo(List.of("v1", "v2", "v4"));
    }

    @Test
    void twoThirdsAreNotEnoughWhereTwoQuorumsCouldMissEachOther() {
        for (int i = 1; i <= 3; i++) {
            votes.hear(set(5), "v" + i, vote("v" + i, TEN));
            votes.hear(set(6), "v" + i, vote("v" + i, TEN));
        }
        assertThat(votes.certificate(set(5), TEN)).isEmpty();
        votes.hear(set(5), "v4", vote("v4", TEN));
        assertThat(votes.certificate(set(5), TEN)).isPresent();
        assertThat(votes.certificate(set(6), TEN)).isPresent();
        assertThat(votes.certificate(set(7), TEN)).isEmpty();
    }

    @Test
    void oneKeyInTwoChainsIsNoLie() {
        hear(vote("v2", text(12, Hash.ZERO)));
        CheckpointText elsewhere = new CheckpointText("other.example/jitrace", 12, Hash.over(new byte[] {1}));
        assertThat(hear(vote("v2", elsewhere))).isEmpty();
        assertThat(hear(vote("v2", text(12, Hash.over(new byte[] {1}))))).isPresent();
    }

    @Test
    void aVoteInAnothersNameIsNotHeard() {
        NoteSignatureLine forged = NoteSignatureLine.sign(TEN.text(), "v1", World.key("v2"));
        hear(new Vote(TEN, forged));
        hear(vote("v2", TEN));
        hear(vote("v3", TEN));
        assertThat(votes.certificate(set(4), TEN)).isEmpty();
    }

    @Test
    void votesInAnothersNameCrowdOutNobody() {
        hear(vote("v1", TEN));
        hear(vote("v2", TEN));
        for (int size = 20; size < 60; size++) {
            votes.hear(set(4), "v4", forged("v1", text(size, Hash.ZERO)));
        }
        hear(vote("v3", TEN));
        assertThat(votes.certificate(set(4), TEN)).isPresent();
    }

    private static Vote forged(String name, CheckpointText text) {
        return new Vote(
                text,
                new NoteSignatureLine(
                        name, vote(name, text).line().hash(), World.key("other").sign(new byte[1])));
    }

    @Test
    void aVoteThatDoesNotVerifyGivesWayToTheNextOne() {
        hear(forged("v1", TEN));
        hear(vote("v2", TEN));
        hear(vote("v3", TEN));
        assertThat(votes.certificate(set(4), TEN)).isEmpty();
        hear(vote("v4", TEN));
        assertThat(votes.certificate(set(4), TEN).orElseThrow().signers(set(4)))
                .containsExactlyInAnyOrder("v2", "v3", "v4");
    }

    @Test
    void aLateVoteIsEvidenceOnlyIfBothVotesVerify() {
        List.of("v1", "v2", "v3").forEach(name -> hear(vote(name, TEN)));
        assertThat(votes.certificate(set(4), TEN)).isPresent();
        assertThat(hear(forged("v4", TEN))).isEmpty();
        assertThat(hear(vote("v4", text(10, Hash.ZERO)))).isEmpty();
        assertThat(hear(forged("v1", text(10, Hash.ZERO)))).isEmpty();
        assertThat(hear(vote("v4", TEN))).isPresent();
    }

    @Test
    void aVoteCountsOnlyWithTheKeyThatIsInForce() {
        for (String name : List.of("v1", "v2", "v3")) {
            hear(vote(name, TEN));
        }
        ValidatorSet others = new ValidatorSet(IntStream.rangeClosed(1, 4)
                .mapToObj(i -> new VerificationKey("v" + i, World.publicKey(i == 1 ? "v1 anew" : "v" + i)))
                .toList());
        assertThat(votes.certificate(others, TEN)).isEmpty();
    }

    @Test
    void twoRootsForOneSizeAreALieThatAnybodyCanCheck() {
        CheckpointText other = text(10, Hash.ZERO);
        assertThat(hear(vote("v1", TEN))).isEmpty();
        assertThat(hear(vote("v1", text(12, Hash.ZERO)))).isEmpty();
        Equivocation lie = hear(vote("v1", other)).orElseThrow();
        assertThat(lie.vkey()).isEqualTo(set(4).validators().get(0));
        assertThat(Vote.parse(lie.first())).contains(vote("v1", TEN));
        assertThat(Vote.parse(lie.second())).contains(vote("v1", other));
    }

    @Test
    void aFloodOfVotesCrowdsOutOnlyItsOwnVoter() {
        hear(vote("v1", TEN));
        hear(vote("v2", TEN));
        for (int size = 20; size < 60; size++) {
            hear(vote("v3", text(size, Hash.ZERO)));
        }
        assertThat(votes.certificate(set(4), TEN)).isEmpty();
        hear(vote("v3", TEN));
        assertThat(votes.certificate(set(4), TEN)).isPresent();
    }
}
