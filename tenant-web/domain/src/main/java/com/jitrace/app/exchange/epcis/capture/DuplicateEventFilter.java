package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.exchange.epcis.step.EarlierCaptureLeftovers;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the events of a capture with those that the organisation has. One that is stored runs again only while it waits. */
final class DuplicateEventFilter {
    final Map<Integer, ValidatedEpcisEvent> toRun = new TreeMap<>();
    final List<Integer> repeated = new ArrayList<>();
    final List<Integer> waiting = new ArrayList<>();
    final List<EpcisEventFault> errors = new ArrayList<>();
    final EarlierCaptureLeftovers backlog;

    /** Of the read model, before any goods are looked up. */
    final long height;

    /** The waiting events of this very capture, if a person runs it again. */
    private final long ownWaiting;

    DuplicateEventFilter(
            long height,
            PendingEpcisEventRepository pendingEpcisEventRepository,
            EpcisEventRepository epcisEventRepository,
            Map<Integer, ValidatedEpcisEvent> events,
            long capture) {

        this.height = height;

        Map<Integer, ValidatedEpcisEvent> asEarlier = new HashMap<>();
        events.forEach((place, event) -> event.withEarlierHash().ifPresent(other -> asEarlier.put(place, other)));

        boolean anyDeclared = epcisEventRepository.hasDeclarations();
        Map<String, String> hashes =
                epcisEventRepository.hashes(Stream.concat(events.values().stream(), asEarlier.values().stream())
                        .flatMap(event -> anyDeclared
                                ? Stream.of(event.key(), ValidatedEpcisEvent.key(event.id(), true))
                                : Stream.of(event.key()))
                        .toList());

        List<PendingEpcisEventRepository.OpenEvent> held = pendingEpcisEventRepository.of(events.values()).stream()
                .filter(row -> !row.hold().refuses())
                .toList();
        ownWaiting = held.stream().filter(row -> row.capture() == capture).count();
        Map<String, List<String>> rests = held.stream()
                .collect(Collectors.toMap(
                        PendingEpcisEventRepository.OpenEvent::key,
                        row -> row.hold().rest(),
                        (one, copy) -> one));
        backlog = new EarlierCaptureLeftovers(
                rests,
                pendingEpcisEventRepository.unfilledUnits(rests.keySet()),
                events.values().stream()
                        .map(ValidatedEpcisEvent::id)
                        .filter(id -> anyDeclared && hashes.containsKey(ValidatedEpcisEvent.key(id, true)))
                        .collect(Collectors.toSet()));
        Set<String> notSeenYet = new HashSet<>(rests.keySet());
        events.forEach((place, event) -> sort(
                place,
                Optional.ofNullable(asEarlier.get(place))
                        .filter(other -> other.hash().equals(hashes.get(other.key())))
                        .orElse(event),
                hashes,
                notSeenYet));
    }

    private void sort(int place, ValidatedEpcisEvent event, Map<String, String> hashes, Set<String> waitingKeys) {
        String known = hashes.putIfAbsent(event.key(), event.hash());
        if (known == null) {
            toRun.put(place, event);
        } else if (!known.equals(event.hash())) {
            errors.add(new EpcisEventFault(
                    place,
                    EpcisCapture.ID_TAKEN,
                    "Another event has the eventID " + event.id() + ". Give this one its own."));
        } else if (waitingKeys.remove(event.key())) {
            toRun.put(place, event);
            waiting.add(place);
        } else {
            repeated.add(place);
        }
    }

    long duplicates() {
        return repeated.size() + waiting.size() - ownWaiting;
    }
}
