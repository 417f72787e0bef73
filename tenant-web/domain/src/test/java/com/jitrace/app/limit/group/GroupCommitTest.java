package com.jitrace.app.limit.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.testing.WaitingThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final int SLOW = 0;
    private static final int FAULTY = -1;

    private final List<List<Integer>> worked = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> slowMayEnd = new CompletableFuture<>();
    private GroupCommit<String, Integer, Integer> groups = new GroupCommit<>(NEVER, 2, GroupCommit.Gathering.NONE);

    @Test
    void requestsThatArriveDuringAGroupShareTheNextOneAndGetTheirOwnResults() {
        List<CompletableFuture<Integer>> results = start(SLOW, 1, 2, 3);

        slowMayEnd.complete(true);

        assertThat(results.stream().map(CompletableFuture::join)).containsExactly(0, 10, 20, 30);
        assertThat(worked).containsExactly(List.of(SLOW), List.of(1, 2, 3));
    }

    @Test
    void aGroupOfSeveralWaitsUntilItIsFullButALoneRequestDoesNot() {
        groups = new GroupCommit<>(NEVER, 9, new GroupCommit.Gathering(NEVER, 3));
        List<CompletableFuture<Integer>> results = start(SLOW, 1, 2);
        slowMayEnd.complete(true);
        results.getFirst().join();

        assertThat(groups.run("key", 3, this::work)).isEqualTo(30);
        assertThat(groups.run("key", 4, this::work)).isEqualTo(40);

        assertThat(worked).containsExactly(List.of(SLOW), List.of(1, 2, 3), List.of(4));
    }

    @Test
    void anotherKeyDoesNotWait() {
        start(SLOW);

        assertThat(groups.run("another", 1, this::work)).isEqualTo(10);
        slowMayEnd.complete(true);
    }

    @Test
    void aGroupThatHangsHoldsUpTheNextOneOnlyBriefly() {
        groups = new GroupCommit<>(Duration.ofMillis(1), 2, GroupCommit.Gathering.NONE);
        start(SLOW);

        assertThat(groups.run("key", 1, this::work)).isEqualTo(10);
        slowMayEnd.complete(true);
    }

    @Test
    void beyondTheLimitOfFollowersARequestWorksAlone() {
        start(SLOW, 1, 2, 3);

        assertThat(groups.run("key", 4, this::work)).isEqualTo(40);
        assertThat(worked).containsExactly(List.of(SLOW), List.of(4));
        slowMayEnd.complete(true);
    }

    @Test
    void aFailureReachesItsWholeGroupAndLeavesRoomForLaterFollowers() {
        List<CompletableFuture<Integer>> failed = start(SLOW, 1, FAULTY, 2);
        slowMayEnd.complete(true);
        failed.subList(1, 4)
                .forEach(one -> assertThatThrownBy(one::join).cause().isInstanceOf(IllegalArgumentException.class));

        CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
        CompletableFuture<Integer> running = WaitingThreads.startUntilParkedIn(
                GroupCommit.class, () -> groups.run("key", 5, one -> List.of(mayEnd.join() ? 1 : 0)));
        List<CompletableFuture<Integer>> later = start(6, 7, 8);
        mayEnd.complete(true);

        assertThat(running.join()).isEqualTo(1);
        assertThat(later.stream().map(CompletableFuture::join)).containsExactly(60, 70, 80);
        assertThat(worked.getLast()).containsExactly(6, 7, 8);
    }

    private List<CompletableFuture<Integer>> start(Integer... requests) {
        return Stream.of(requests)
                .map(request -> WaitingThreads.startUntilParkedIn(
                        GroupCommit.class, () -> groups.run("key", request, this::work)))
                .toList();
    }

    private List<Integer> work(List<Integer> requests) {
        worked.add(requests);
        if (requests.contains(SLOW)) {
            slowMayEnd.join();
        } else if (requests.contains(FAULTY)) {
            throw new IllegalArgumentException("a faulty request");
        }
        return requests.stream().map(request -> 10 * request).toList();
    }
}
