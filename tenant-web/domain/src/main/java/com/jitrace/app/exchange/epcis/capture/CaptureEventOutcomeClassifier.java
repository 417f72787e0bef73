package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.exchange.epcis.step.EpcisHoldReason;
import com.jitrace.app.exchange.epcis.step.NoMovementReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Sorts the events of a capture whose steps are all decided: those to store, those that stay open, and earlier waits that have ended. */
final class CaptureEventOutcomeClassifier {
    private final RunningEpcisCapture capture;
    private final EpcisCaptureRepository epcisCaptureRepository;
    private final PendingEpcisEventRepository open;
    private final long now;
    private final Map<Integer, ValidatedEpcisEvent> events;
    private final Map<Integer, EpcisHoldReason> holds;
    private final Set<Integer> storedBefore;
    private final Set<Integer> moved;

    CaptureEventOutcomeClassifier(
            PendingEpcisEventRepository openEventRepository,
            RunningEpcisCapture capture,
            EpcisCaptureRepository epcisCaptureRepository,
            long now) {
        this.capture = capture;
        this.epcisCaptureRepository = epcisCaptureRepository;
        this.now = now;
        this.open = openEventRepository;
        this.events = epcisCaptureRepository.pending(capture.number);
        this.holds = new HashMap<>(epcisCaptureRepository.holds(capture.number));
        this.storedBefore = epcisCaptureRepository.placesStoredBefore(capture.number);
        this.moved = epcisCaptureRepository.placesWithDoneStep(capture.number);
        holds.keySet().retainAll(events.keySet());
    }

    /** The chain forgets nothing, so a stopped capture still keeps the events whose steps are certified. */
    void rollBack() {
        Set<Integer> unfinished = epcisCaptureRepository.placesWithUnfinishedStep(capture.number);
        for (int place : List.copyOf(events.keySet())) {
            if (moved.contains(place)) {
                if (unfinished.contains(place)) {
                    holds.put(place, new EpcisHoldReason(notRolledBack(place), EpcisHoldReason.Cause.PERSON));
                }
            } else if (storedBefore.contains(place) || capture.automatic) {
                events.remove(place);
                holds.remove(place);
            } else if (!isRefused(place)) {
                holds.put(place, EpcisHoldReason.refused(new EpcisEventFault(place, "", "")));
            }
        }
        epcisCaptureRepository.warn(
                capture.number,
                moved.stream().map(CaptureEventOutcomeClassifier::notRolledBack).toList(),
                now);
    }

    private static EpcisEventFault notRolledBack(int place) {
        return new EpcisEventFault(
                place, "epcis.not-rolled-back", "Its step was certified before the error showed, so this event stays.");
    }

    private boolean isRefused(int place) {
        return holds.containsKey(place) && holds.get(place).refuses();
    }

    /** Writes what stays open, and returns the events that are new. */
    List<ValidatedEpcisEvent> write() {
        List<PendingEpcisEventRepository.OpenEvent> earlier = open.of(events.values());
        open.delete(earlier.stream().filter(row -> row.hold().refuses()).toList());
        if (!earlier.isEmpty()) {
            updateWaiting(earlier.stream().filter(row -> !row.hold().refuses()).toList());
        }
        if (!capture.automatic && !holds.isEmpty()) {
            boolean room = open.hasRoomForRefused();
            open.add(
                    capture,
                    holds.values().stream()
                            .filter(hold -> room || !hold.refuses())
                            .toList(),
                    events,
                    now);
        }
        List<ValidatedEpcisEvent> fresh = events.entrySet().stream()
                .filter(one -> !storedBefore.contains(one.getKey()) && !isRefused(one.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        epcisCaptureRepository.dropAllEvents(capture.number);
        epcisCaptureRepository.markStored(
                capture.number,
                fresh.size(),
                events.keySet().stream()
                        .filter(place -> !moved.contains(place) && !holds.containsKey(place))
                        .count());
        return fresh;
    }

    private void updateWaiting(List<PendingEpcisEventRepository.OpenEvent> waiting) {
        Map<String, Integer> places = new HashMap<>();
        Set<String> withdrawn = new HashSet<>();
        events.forEach((place, event) -> {
            if (storedBefore.contains(place)) {
                places.put(event.key(), place);
            } else if (event.declaresError() && !isRefused(place)) {
                withdrawn.add(ValidatedEpcisEvent.key(event.id(), false));
            }
        });
        open.close(
                waiting.stream()
                        .filter(row -> withdrawn.contains(row.key()) && !places.containsKey(row.key()))
                        .toList(),
                false,
                row -> List.of(NoMovementReason.DECLARED_WRONG.of(0)),
                now);
        List<PendingEpcisEventRepository.OpenEvent> ended = new ArrayList<>();
        for (PendingEpcisEventRepository.OpenEvent row : waiting) {
            EpcisHoldReason hold = holds.get(places.get(row.key()));
            if (hold != null) {
                EpcisHoldReason merged = new EpcisHoldReason(
                        hold.fault(),
                        hold.cause(),
                        hold.subject(),
                        hold.rest().isEmpty() ? row.hold().rest() : hold.rest());
                holds.put(hold.place(), merged);
                open.update(row, merged);
            } else if (places.containsKey(row.key())) {
                ended.add(row);
            }
        }
        Map<Integer, List<EpcisEventFault>> remarks = epcisCaptureRepository.remarks(capture.number);
        open.delete(
                ended.stream().filter(row -> row.capture() == capture.number).toList());
        ended.stream()
                .filter(row -> row.capture() != capture.number)
                .collect(Collectors.partitioningBy(row -> moved.contains(places.get(row.key()))))
                .forEach((hasMoved, some) ->
                        open.close(some, hasMoved, row -> remarks.getOrDefault(places.get(row.key()), List.of()), now));
    }
}
