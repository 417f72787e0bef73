package com.jitrace.chain.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.validator.Vote;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Messages of nodes that are not validators must not influence validators. */
class PeerStatesTest {
    private static final long NOW = World.START;
    private static final ValidatorSet SET = new ValidatorSet(Stream.of("v1", "v2", "v3", "v4")
            .map(name -> new VerificationKey(name, World.publicKey(name)))
            .toList());

    private final PeerStates standings = new PeerStates();

    private void says(String name, long clock) {
        says(name, clock, "root");
    }

    private void says(String name, long clock, String root) {
        CheckpointText text = new CheckpointText("test/x", 99, Hash.hex(World.hash(root)));
        Vote vote = new Vote(text, NoteSignatureLine.sign(text.text(), name, World.key(name)));
        standings.hear(
                name,
                new PeerMessage.Standing(7, Optional.empty(), clock, Optional.of(vote.note()), 0, standings.round()),
                NOW);
    }

    @Test
    void clocksOfFollowersDoNotCount() {
        says("v2", NOW);
        says("v3", NOW + 40);
        for (String name : List.of("w1", "w2", "w3", "w4")) {
            says(name, NOW + 60_000);
        }
        assertThat(standings.clockAhead(SET, NOW, NOW)).isZero();
        says("v4", NOW + 60_000);
        says("v2", NOW + 60_000);
        assertThat(standings.clockAhead(SET, NOW, NOW)).isEqualTo(-60_000);
    }

    @Test
    void aNewLeaderDoesNotSearchForWhatFollowersSayThatTheyVotedFor() {
        standings.newRound(NOW);
        says("w1", NOW);
        assertThat(standings.choice(SET, "v1", 98).voters()).isEmpty();
        says("v3", NOW);
        assertThat(standings.choice(SET, "v1", 98).voters()).containsExactly("v3");
        assertThat(standings.choice(SET, "v1", 99).voters()).isEmpty();
        assertThat(standings.answered(SET, "v1")).isEqualTo(1);
    }

    /** Two validators voted differently, and the missing answer decides which block can get a quorum. */
    @Test
    void aNewLeaderWaitsForWhoeverDecidesWhichBlockCanHaveAQuorum() {
        standings.newRound(NOW);
        says("v2", NOW, "one");
        says("v3", NOW, "other");
        assertThat(standings.choice(SET, "v4", 98).certain()).isFalse();
        says("v1", NOW, "other");
        assertThat(standings.choice(SET, "v4", 98)).isEqualTo(new PeerStates.Choice(List.of("v1", "v3"), true));
    }

    @Test
    void oneVoteIsTakenUpWhenTheOthersThatAnsweredAreFree() {
        standings.newRound(NOW);
        says("v2", NOW);
        standings.hear(
                "v3", new PeerMessage.Standing(7, Optional.empty(), NOW, Optional.empty(), 0, standings.round()), NOW);
        assertThat(standings.choice(SET, "v4", 98)).isEqualTo(new PeerStates.Choice(List.of("v2"), true));
    }

    /** Found by the simulation: the leader had skipped the block, proposed its own, and split the votes. */
    @Test
    void aVoteAfterTheAnswerIsTakenUpToo() {
        says("v2", NOW);
        PeerMessage.Standing voted = standings.all().values().iterator().next();
        standings.newRound(NOW);
        standings.hear(
                "v2", new PeerMessage.Standing(7, Optional.empty(), NOW, Optional.empty(), 0, standings.round()), NOW);
        assertThat(standings.choice(SET, "v4", 98).voters()).isEmpty();
        standings.hear("v2", voted, NOW);
        assertThat(standings.choice(SET, "v4", 98).voters()).containsExactly("v2");
    }

    @Test
    void whoeverSaidSomethingLatelyIsHeardValidatorOrNot() {
        says("w1", NOW);
        says("v3", NOW);
        assertThat(standings.heardSince(NOW)).containsExactlyInAnyOrder("w1", "v3");
        assertThat(standings.heardSince(NOW + 1)).isEmpty();
        assertThat(standings.above(7, NOW)).isEmpty();
    }
}
