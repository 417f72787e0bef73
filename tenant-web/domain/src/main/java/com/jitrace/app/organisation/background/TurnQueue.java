package com.jitrace.app.organisation.background;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Decides whose turn is next in one kind of work, by start-time fair queueing: the brand that was charged least goes first, and within it the
 * organisation that has waited longest. So a brand gains nothing by admitting partners.
 */
final class TurnQueue {
    static final Backoff AFTER_FAILURE = Backoff.doubling(Duration.ofSeconds(15), Duration.ofMinutes(1));

    private static final Duration IDLE_WAIT = Duration.ofMinutes(1);

    private record Pause(long from, long until) {
        /** A clock that was set back ends it too. */
        boolean isOver(long now) {
            return now >= until || now < from;
        }
    }

    private final WorkKind kind;
    private final UnaryOperator<OrganisationId> payingBrand;
    private final Clock clock;
    private final Map<OrganisationId, Long> waitingSince = new LinkedHashMap<>();
    private final Map<OrganisationId, Pause> parked = new LinkedHashMap<>();
    private final Map<OrganisationId, Integer> failuresInARow = new HashMap<>();
    private final List<WorkTurn> running = new ArrayList<>();
    private final Map<OrganisationId, Long> chargedMillis = new HashMap<>();

    /** The charge of the brand that was served last. No brand counts as lower, so an idle one saves up nothing. */
    private long chargedMillisMin;

    private long turns;
    private long failures;
    private long busyMillis;

    TurnQueue(WorkKind kind, UnaryOperator<OrganisationId> payingBrand, Clock clock) {
        this.kind = kind;
        this.payingBrand = payingBrand;
        this.clock = clock;
    }

    synchronized void wake(OrganisationId organisation) {
        parked.remove(organisation);
        if (waitingSince.putIfAbsent(organisation, clock.millis()) == null) {
            notifyAll();
        }
    }

    synchronized void wakeParked() {
        List.copyOf(parked.keySet()).forEach(this::wake);
    }

    /** Waits for the next turn. Each turn must be ended. */
    synchronized WorkTurn take() throws InterruptedException {
        Optional<WorkTurn> next = poll();
        while (next.isEmpty()) {
            long now = clock.millis();
            long latest = now + (waitingSince.isEmpty() ? IDLE_WAIT : WorkTurn.BUDGET).toMillis();
            wait(Math.max(1, parked.values().stream().mapToLong(Pause::until).reduce(latest, Math::min) - now));
            next = poll();
        }
        return next.get();
    }

    /** The same without waiting. */
    synchronized Optional<WorkTurn> poll() {
        long now = clock.millis();
        parked.entrySet().stream()
                .filter(pause -> pause.getValue().isOver(now))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::wake);
        return waitingSince.keySet().stream()
                .filter(this::isWithinShare)
                .reduce((first, later) -> charge(later) < charge(first) ? later : first)
                .map(this::begin);
    }

    private boolean isWithinShare(OrganisationId organisation) {
        OrganisationId brand = payingBrand.apply(organisation);
        List<WorkTurn> ofBrand = running.stream()
                .filter(turn -> payingBrand.apply(turn.organisation()).equals(brand))
                .toList();
        long ofPartners = ofBrand.stream()
                .filter(turn -> !turn.organisation().equals(brand))
                .count();
        long own = ofBrand.stream()
                .filter(turn -> turn.organisation().equals(organisation))
                .filter(turn -> !(kind.overtakesSlowTurns() && turn.isOverBudget()))
                .count();
        return own < kind.threadsOfOrganisationMax()
                && ofBrand.size() < kind.threadsOfBrandMax()
                && (organisation.equals(brand) || ofPartners < kind.threadsOfPartnersMax());
    }

    private long charge(OrganisationId organisation) {
        return chargedMillis.getOrDefault(payingBrand.apply(organisation), chargedMillisMin);
    }

    private WorkTurn begin(OrganisationId organisation) {
        waitingSince.remove(organisation);
        chargedMillisMin = charge(organisation);
        chargedMillis.values().removeIf(charged -> charged <= chargedMillisMin);
        WorkTurn turn = new WorkTurn(organisation, clock);
        running.add(turn);
        return turn;
    }

    /** An organisation that was woken during the turn stays woken. */
    synchronized void end(WorkTurn turn, NextWorkTurn next) {
        OrganisationId organisation = turn.organisation();
        account(turn);
        failuresInARow.remove(organisation);
        if (next.equals(NextWorkTurn.AT_ONCE)) {
            wake(organisation);
        } else if (!waitingSince.containsKey(organisation)) {
            next.pause().ifPresent(pause -> park(organisation, pause));
        }
    }

    /** Parks the organisation even if it was woken during the turn, which the failing work may have done itself. */
    synchronized void endInFailure(WorkTurn turn) {
        OrganisationId organisation = turn.organisation();
        account(turn);
        waitingSince.remove(organisation);
        park(organisation, AFTER_FAILURE.pause(failuresInARow.merge(organisation, 1, Integer::sum) - 1));
    }

    private void account(WorkTurn turn) {
        running.remove(turn);
        long millis = turn.elapsedMillis();
        chargedMillis.put(payingBrand.apply(turn.organisation()), charge(turn.organisation()) + Math.max(1, millis));
        turns++;
        failures += turn.failures();
        busyMillis += millis;
        notifyAll();
    }

    private void park(OrganisationId organisation, Duration pause) {
        long now = clock.millis();
        parked.put(organisation, new Pause(now, now + pause.toMillis()));
    }

    synchronized WorkMetrics metrics() {
        long now = clock.millis();
        return new WorkMetrics(
                running.size(),
                waitingSince.size(),
                kind.isPeriodic() ? 0 : parked.size(),
                now - waitingSince.values().stream().reduce(now, Math::min),
                turns,
                failures,
                busyMillis);
    }
}
