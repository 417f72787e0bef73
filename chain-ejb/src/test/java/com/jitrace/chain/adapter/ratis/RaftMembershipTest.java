package com.jitrace.chain.adapter.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.chain.wiring.OwnPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.junit.jupiter.api.Test;

/** The changes of the Raft group that are requested, one step at a time. */
class RaftMembershipTest {
    private static final Set<String> FOUR = Set.of("v1", "v2", "v3", "v4");

    private static final RaftGroupMemberId V1 =
            RaftGroupMemberId.valueOf(RaftPeerId.valueOf("v1"), RaftGroupId.randomId());

    private long nanos;
    private Set<String> voters = new TreeSet<>(FOUR);
    private Set<String> listeners = Set.of();
    private final RaftMembership membership = new RaftMembership(
            "v1", Map.of("v1", "h:1", "v2", "h:2", "v3", "h:3", "v4", "h:4", "v5", "h:5", "v6", "h:6"), () -> nanos);

    private Optional<RaftMembership.Step> due(Set<String> names, String... heard) {
        return membership.due(voters, listeners, names, List.of(heard));
    }

    private static Optional<RaftMembership.Step> step(Set<String> voters, String... listeners) {
        return Optional.of(new RaftMembership.Step(voters, Set.of(listeners)));
    }

    /** Raft has carried out the request. */
    private void done(RaftMembership.Step step) {
        voters = step.voters();
        listeners = step.listeners();
        membership.under(CompletableFuture.completedFuture(reply(true)));
    }

    private static RaftClientReply reply(boolean success) {
        RaftClientReply.Builder reply = RaftClientReply.newBuilder()
                .setClientId(ClientId.randomId())
                .setServerId(V1)
                .setSuccess(success);
        return success
                ? reply.build()
                : reply.setException(new LeaderNotReadyException(V1)).build();
    }

    @Test
    void whoIsInTheSetAndThereIsTakenIn() {
        assertThat(due(FOUR, "v2", "v3", "v4")).isEmpty();
        Set<String> five = Set.of("v1", "v2", "v3", "v4", "v5");
        assertThat(due(five, "v2", "v3", "v4")).isEmpty();
        assertThat(due(Set.of("v1", "v2", "v3", "v4", "v9"), "v9")).isEmpty();
        assertThat(due(five, "v2", "v3", "v4", "v5")).isEqualTo(step(five));
    }

    @Test
    void aWipedOneGoesBeforeItsReplacementComesAndIsNotAskedToListen() {
        Set<String> set = Set.of("v1", "v2", "v3", "v6");
        RaftMembership.Step out = due(set, "v2", "v3", "v6").orElseThrow();
        assertThat(out).isEqualTo(new RaftMembership.Step(Set.of("v1", "v2", "v3"), Set.of()));
        done(out);
        RaftMembership.Step in = due(set, "v2", "v3", "v6").orElseThrow();
        assertThat(in).isEqualTo(new RaftMembership.Step(set, Set.of()));
        done(in);
        assertThat(due(set, "v2", "v3", "v6")).isEmpty();
    }

    @Test
    void whoLeavesListensAsLongAsItIsThere() {
        Set<String> three = Set.of("v1", "v2", "v3");
        RaftMembership.Step out = due(three, "v2", "v3", "v4").orElseThrow();
        assertThat(out).isEqualTo(new RaftMembership.Step(three, Set.of("v4")));
        done(out);
        assertThat(due(three, "v2", "v3", "v4")).isEmpty();
        assertThat(due(three, "v2", "v3")).isEqualTo(step(three));
    }

    @Test
    void aNewNodeListensFirstAndLeavesForAMomentToBeAddedAsAVoter() {
        Set<String> five = Set.of("v1", "v2", "v3", "v4", "v5");
        assertNext(FOUR, step(FOUR, "v5"));
        assertNext(FOUR, step(FOUR, "v5", "v6"));
        assertNext(five, step(FOUR));
        assertNext(five, step(five));
        assertNext(five, step(five, "v6"));
    }

    @Test
    void aListenerThatRaftCannotReachIsAskedEverLessOftenAndTheOthersAreAddedAgain() {
        assertNext(FOUR, step(FOUR, "v5"));
        for (int pauses : List.of(2, 4, 8)) {
            assertThat(due(FOUR, "v5", "v6")).isEqualTo(step(FOUR, "v5", "v6"));
            membership.under(CompletableFuture.failedFuture(new ReconfigurationTimeoutException("v6 is silent")));
            assertNext(FOUR, step(FOUR));
            assertNext(FOUR, step(FOUR, "v5"));
            nanos += pauses * RaftMembership.AGAIN_NANOS - 1;
            assertThat(due(FOUR, "v5", "v6")).isEmpty();
            nanos++;
        }
    }

    @Test
    void aNodeIsAskedToListenOnlyIfItsPortIsOpen() throws IOException {
        int port = OwnPorts.next();
        membership.addresses(Map.of("v1", "127.0.0.1:1", "v5", "127.0.0.1:" + port));
        assertThat(due(FOUR, "v5")).isEqualTo(step(FOUR, "v5"));
        assertThatThrownBy(membership.checkInvited()::join).hasMessageContaining(port + " does not answer");
        try (ServerSocket open = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
            membership.checkInvited().join();
            open.accept().close();
        }
    }

    /** No time passes, because a step that succeeded is followed at once. */
    private void assertNext(Set<String> names, Optional<RaftMembership.Step> expected) {
        assertThat(due(names, "v5", "v6")).isEqualTo(expected);
        done(expected.orElseThrow());
    }

    @Test
    void severalChangesAreOneNodeEachSoThatRaftNeverHasToTakeAMajorityOfStrangers() {
        Set<String> set = Set.of("v1", "v5", "v6");
        int steps = 0;
        while (!voters.equals(set)) {
            Set<String> before = voters;
            RaftMembership.Step next = due(set, "v2", "v3", "v4", "v5", "v6").orElseThrow();
            TreeSet<String> differ = new TreeSet<>(next.voters());
            differ.removeAll(before);
            assertThat(differ.size() + before.size() - (next.voters().size() - differ.size()))
                    .isLessThanOrEqualTo(1);
            done(next);
            assertThat(++steps).isLessThanOrEqualTo(6);
        }
    }

    @Test
    void aRequestWithoutAnAnswerIsGivenUpAfterItsTimeAndARefusedOneIsMadeAgain() {
        Set<String> three = Set.of("v1", "v2", "v3");
        assertThat(due(three)).isPresent();
        CompletableFuture<RaftClientReply> silent = new CompletableFuture<>();
        membership.under(silent);
        nanos += RaftMembership.ANSWER_NANOS_MAX - 1;
        assertThat(due(three)).isEmpty();
        nanos += 1;
        assertThat(due(three)).isPresent();
        CompletableFuture<RaftClientReply> second = new CompletableFuture<>();
        membership.under(second);
        nanos += RaftMembership.AGAIN_NANOS;
        // A late answer to an abandoned request must not count for the next one.
        silent.complete(reply(true));
        nanos += RaftMembership.AGAIN_NANOS;
        assertThat(due(three)).isEmpty();
        second.complete(reply(false));
        nanos += RaftMembership.AGAIN_NANOS - 1;
        assertThat(due(three)).isEmpty();
        nanos += 1;
        assertThat(due(three)).isPresent();
    }
}
