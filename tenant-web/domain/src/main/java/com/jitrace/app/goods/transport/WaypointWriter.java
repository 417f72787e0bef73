package com.jitrace.app.goods.transport;

import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.geo.ImplausibleTravel.Fix;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Stores at most one position for each minute, and notes jumps. A jump is stored too, because either of its ends may be the wrong one. */
@ApplicationScoped
class WaypointWriter {
    static final int WAYPOINTS_MAX = 50_000;

    private final EventPublisher eventPublisher;
    private final Clock clock;
    private final WaypointRepository waypointRepository;

    @Inject
    WaypointWriter(EventPublisher eventPublisher, Clock clock, WaypointRepository waypointRepository) {
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.waypointRepository = waypointRepository;
    }

    AddedWaypoints write(
            TransportEntity locked, List<ReportedPosition> reported, Waypoint.WaypointSource source, PartyId party) {
        Transport transport = locked.snapshot();
        long now = clock.millis();
        SortedMap<Integer, LocalisableMessage> refused = new TreeMap<>();
        IntStream.range(0, reported.size())
                .forEach(index -> reported.get(index).fault(transport, now).ifPresent(why -> refused.put(index, why)));
        List<Integer> byTime = IntStream.range(0, reported.size())
                .filter(index -> !refused.containsKey(index))
                .boxed()
                .sorted(Comparator.comparingLong(index -> reported.get(index).at()))
                .toList();
        NavigableMap<Long, Fix> way = byTime.isEmpty()
                ? new TreeMap<>()
                : known(
                        transport,
                        reported.get(byTime.getFirst()).at(),
                        reported.get(byTime.getLast()).at());
        List<Waypoint> added = new ArrayList<>();
        for (int index : byTime) {
            Fix fix = reported.get(index).fix();
            int number = transport.points() + added.size() + 1;
            if (number > WAYPOINTS_MAX) {
                refused.put(index, LocalisableMessage.of("waypoint.too-many", WAYPOINTS_MAX));
            } else if (way.putIfAbsent(minute(fix), fix) == null) {
                added.add(new Waypoint(
                        number,
                        fix.at(),
                        now,
                        Waypoint.millionths(fix.point().latitude()),
                        Waypoint.millionths(fix.point().longitude()),
                        fix.accuracy(),
                        source,
                        party,
                        jumpKm(way, fix, transport)));
            }
        }
        if (!added.isEmpty()) {
            store(locked, added, now);
        }
        return new AddedWaypoints(
                transport.trackingNumber(),
                added.size(),
                reported.size() - added.size() - refused.size(),
                refused,
                now < transport.endsAt());
    }

    /** By their minute, the stored points that can be neighbours of those in a period. Points that come in order need no query. */
    private NavigableMap<Long, Fix> known(Transport transport, long from, long until) {
        Stream<Fix> near = from >= transport.lastAt()
                ? transport.last().stream()
                : waypointRepository.around(transport.id(), from, until).stream()
                        .map(Waypoint::fix);
        return new TreeMap<>(near.collect(Collectors.toMap(WaypointWriter::minute, fix -> fix)));
    }

    private static long minute(Fix fix) {
        return Duration.ofMillis(fix.at()).toMinutes();
    }

    private static int jumpKm(NavigableMap<Long, Fix> way, Fix fix, Transport transport) {
        return Stream.concat(
                        Stream.ofNullable(way.lowerEntry(minute(fix))), Stream.ofNullable(way.higherEntry(minute(fix))))
                .mapToInt(neighbour -> ImplausibleTravel.jumpKm(neighbour.getValue(), fix, transport.speedKmhMax()))
                .max()
                .orElse(0);
    }

    private void store(TransportEntity locked, List<Waypoint> added, long now) {
        Transport before = locked.snapshot();
        waypointRepository.insert(before.id(), added);
        locked.addPoints(added, Instant.ofEpochMilli(WaypointAnchorTask.nextTime(now)));
        Transport after = locked.snapshot();
        if (after.jumpKm() > before.jumpKm()) {
            eventPublisher.publish(new TransportPlausibilityChangedEvent(
                    after.id(), after.points(), after.jumpKm(), after.receiptKm(), !before.isImplausible()));
        }
        if (after.receivedAt() > 0) {
            eventPublisher.publish(new TransportRecheckDueEvent(after.id(), after.points()));
        }
    }
}
