package com.jitrace.app.organisation.background;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.testing.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TurnQueueTest {
    private static final OrganisationId BRAND = id(1);
    private static final OrganisationId OTHER = id(2);
    private static final List<OrganisationId> PARTNERS =
            IntStream.range(100, 130).mapToObj(TurnQueueTest::id).toList();

    private final ManualClock clock = new ManualClock();
    private final TurnQueue queue = queueOf(WorkKind.ROUTES);

    @Test
    void aBrandWithManySlowPartnersGetsNoMoreTimeThanAnother() {
        PARTNERS.forEach(queue::wake);
        queue.wake(OTHER);
        int lead = 0;
        Set<OrganisationId> served = new HashSet<>();
        for (int i = 0; i < 400; i++) {
            WorkTurn turn = queue.poll().orElseThrow();
            boolean slow = PARTNERS.contains(turn.organisation());
            clock.move(Duration.ofSeconds(slow ? 10 : 1));
            queue.end(turn, NextWorkTurn.AT_ONCE);
            served.add(turn.organisation());
            lead += slow ? 10 : -1;
            assertThat(lead).as("seconds that the partners are ahead").isBetween(-10, 10);
        }
        assertThat(served).containsAll(PARTNERS);
    }

    @Test
    void anIdleBrandSavesUpNoTime() {
        queue.wake(BRAND);
        turnsOfASecond(100);
        queue.wake(OTHER);
        assertThat(turnsOfASecond(4)).containsExactly(OTHER, BRAND, OTHER, BRAND);
    }

    @ParameterizedTest
    @EnumSource(names = {"EVENTS", "WEBHOOKS", "ROUTES", "CHORES"})
    void hangingPartnersLeaveAThreadForTheirBrandAndOneForOthers(WorkKind kind) {
        TurnQueue threads = queueOf(kind);
        PARTNERS.forEach(threads::wake);
        threads.wake(BRAND);
        threads.wake(OTHER);
        assertThat(Stream.generate(threads::poll).limit(kind.threads()).flatMap(Optional::stream))
                .map(WorkTurn::organisation)
                .contains(BRAND, OTHER);
    }

    @Test
    void onlyEventsOvertakeATurnThatIsOverItsBudget() {
        TurnQueue events = queueOf(WorkKind.EVENTS);
        for (TurnQueue one : List.of(queue, events)) {
            one.wake(BRAND);
            assertThat(one.poll().orElseThrow().hasTime()).isTrue();
            one.wake(BRAND);
            assertThat(one.poll()).isEmpty();
        }
        clock.move(WorkTurn.BUDGET);
        assertThat(queue.poll()).isEmpty();
        assertThat(events.poll()).isPresent();
    }

    @Test
    void failingWorkIsParkedLongerEachTimeEvenIfItWakesItself() {
        queue.wake(BRAND);
        for (int seconds : List.of(15, 30, 60, 60)) {
            WorkTurn turn = queue.poll().orElseThrow();
            queue.wake(BRAND);
            queue.endInFailure(turn);
            clock.move(Duration.ofSeconds(seconds - 1));
            assertThat(queue.poll()).isEmpty();
            clock.move(Duration.ofSeconds(1));
        }
    }

    @Test
    void aWakeDuringATurnIsNotLost() {
        queue.wake(BRAND);
        WorkTurn turn = queue.poll().orElseThrow();
        queue.wake(BRAND);
        clock.move(Duration.ofMillis(70));
        queue.end(turn, NextWorkTurn.after(Duration.ofHours(1)));
        assertThat(queue.metrics()).isEqualTo(new WorkMetrics(0, 1, 0, 70, 1, 0, 70));
        assertThat(queue.poll()).isPresent();
    }

    @Test
    void aClockThatIsSetBackDoesNotLengthenAPause() {
        queue.wake(BRAND);
        queue.end(queue.poll().orElseThrow(), NextWorkTurn.after(Duration.ofSeconds(3)));
        clock.move(Duration.ofHours(-1));
        assertThat(queue.poll()).isPresent();
    }

    private List<OrganisationId> turnsOfASecond(int count) {
        List<OrganisationId> order = new ArrayList<>();
        while (order.size() < count) {
            WorkTurn turn = queue.poll().orElseThrow();
            clock.move(Duration.ofSeconds(1));
            queue.end(turn, NextWorkTurn.AT_ONCE);
            order.add(turn.organisation());
        }
        return order;
    }

    private TurnQueue queueOf(WorkKind kind) {
        return new TurnQueue(kind, one -> PARTNERS.contains(one) ? BRAND : one, clock);
    }

    private static OrganisationId id(int number) {
        return new OrganisationId("%032x".formatted(number));
    }
}
