package com.jitrace.app.organisation.background;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.WebNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives this web node's sign of life, and watches those of the others, so that the leases of a dead node end within seconds. A node can seem dead
 * when it is only slow, so the holder of a lease must still check it before it stores a result.
 */
@ApplicationScoped
public class HeartbeatWorker implements BackgroundWork {
    /** After this silence, work that may have run for minutes is begun anew on another node. */
    public static final Duration SILENCE_FOR_LONG_WORK = Duration.ofSeconds(20);

    /** After a longer gap in its own watch, this node cannot tell another's silence from a failure of the database or of itself. */
    private static final long GAP_MILLIS_MAX = 2_500;

    /** @param since when this node first saw the beat */
    private record Beat(long at, long since) {}

    private record Watch(long lookedAt, Map<String, Beat> beats) {}

    private final Databases databases;
    private final HeartbeatRepository heartbeatRepository;
    private final WebNode node;
    private final Clock clock;
    private volatile Watch watch = new Watch(0, Map.of());

    @Inject
    HeartbeatWorker(Databases databases, HeartbeatRepository heartbeatRepository, WebNode node, Clock clock) {
        this.databases = databases;
        this.heartbeatRepository = heartbeatRepository;
        this.node = node;
        this.clock = clock;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.HEARTBEAT;
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        beat();
        return NextWorkTurn.WHEN_WOKEN;
    }

    void beat() {
        databases.inControlWithoutTransaction(() -> heartbeatRepository.beat(node, clock.millis()));
        Map<String, Long> lastBeats = databases.readOnlyControl(heartbeatRepository::lastBeats);
        long now = clock.millis();
        Map<String, Beat> before = recentWatch(now).beats();
        Map<String, Beat> beats = new HashMap<>();
        lastBeats.forEach((id, at) -> beats.put(
                id,
                Optional.ofNullable(before.get(id))
                        .filter(known -> known.at() == at)
                        .orElse(new Beat(at, now))));
        watch = new Watch(now, beats);
    }

    /** The ids of the nodes that have given no sign of life for so long, while this one has watched without a gap. */
    public Set<String> silentFor(Duration silence) {
        Watch recent = recentWatch(clock.millis());
        return recent.beats().entrySet().stream()
                .filter(one -> recent.lookedAt() - one.getValue().since() >= silence.toMillis())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Those whose leases of long work are over. */
    public Set<String> silentNodes() {
        return silentFor(SILENCE_FOR_LONG_WORK);
    }

    private Watch recentWatch(long now) {
        Watch last = watch;
        return now - last.lookedAt() <= GAP_MILLIS_MAX ? last : new Watch(now, Map.of());
    }
}
