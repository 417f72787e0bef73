package com.jitrace.chain.node;

import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.node.peer.PeerMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Counts the validators' complaints, and remembers the leaders that they put out. Times are milliseconds UTC. Thread-safe. */
final class ShunnedLeaders {
    /** A complaint is repeated every second while it stands, and counts for this long after it was heard. */
    private static final long COMPLAINT_MILLIS = 3_000;
    /** For this long after a decision, the complaints that led to it may still arrive. */
    private static final long ECHO_MILLIS = 10_000;

    private static final long BARRED_MILLIS = 600_000;

    private record Heard(PeerMessage.Complaint complaint, long at) {}

    private record PutOut(PeerMessage.Complaint complaint, long at) {}

    private final String self;
    private final Map<String, Heard> complaints = new TreeMap<>();
    /** One for each validator, the newest first. */
    private final List<PutOut> history = new ArrayList<>();
    /** How many of the newest ones are barred until their time is over. */
    private int barredCount;

    ShunnedLeaders(String self) {
        this.self = self;
    }

    synchronized void hear(String from, PeerMessage.Complaint complaint, long now) {
        complaints.put(from, new Heard(complaint, now));
    }

    /**
     * Puts the leader out if more validators complain than can be dishonest. At most f are barred at a time, so an honest one can always lead.
     *
     * @return the complaint, this node's own if it has one; empty if nothing changed
     */
    synchronized Optional<PeerMessage.Complaint> decide(String leader, ValidatorSet set, long now) {
        complaints.values().removeIf(heard -> PeerQueryScheduler.isPast(now, heard.at(), COMPLAINT_MILLIS));
        List<PeerMessage.Complaint> against = complaints.entrySet().stream()
                .filter(e -> set.named(e.getKey()).isPresent())
                .sorted(Comparator.comparing(e -> !e.getKey().equals(self)))
                .map(e -> e.getValue().complaint())
                .filter(c -> c.leader().equals(leader))
                .toList();
        if (against.size() <= set.faulty() || barred(now).contains(leader)) {
            return Optional.empty();
        }
        history.removeIf(earlier -> earlier.complaint().leader().equals(leader));
        history.addFirst(new PutOut(against.getFirst(), now));
        barredCount = Math.min(barredCount + 1, set.faulty());
        return Optional.of(against.getFirst());
    }

    /** Those that somebody complains about, and that were not put out just now. */
    synchronized Set<String> newlyAccused(long now) {
        Set<String> names = complaints.values().stream()
                .map(heard -> heard.complaint().leader())
                .collect(Collectors.toCollection(TreeSet::new));
        history.stream()
                .filter(out -> !PeerQueryScheduler.isPast(now, out.at(), ECHO_MILLIS))
                .forEach(out -> names.remove(out.complaint().leader()));
        return names;
    }

    /** The validators that must not lead. */
    synchronized Set<String> barred(long now) {
        return history.stream()
                .limit(barredCount)
                .filter(out -> Math.abs(now - out.at()) < BARRED_MILLIS)
                .map(out -> out.complaint().leader())
                .collect(Collectors.toSet());
    }

    /** Lets every validator lead again. */
    synchronized void lift() {
        barredCount = 0;
    }

    synchronized List<ChainNetworkStatus.Shunned> history(long now) {
        Set<String> barred = barred(now);
        return history.stream()
                .map(out -> new ChainNetworkStatus.Shunned(
                        out.complaint().leader(),
                        out.complaint().fault(),
                        out.at(),
                        barred.contains(out.complaint().leader())))
                .toList();
    }
}
