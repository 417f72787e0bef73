package com.jitrace.chain.simulation.council;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The Raft log. A Byzantine leader may have sent some followers another body at the same index. */
final class Log {
    record Entry(long term, byte[] body, Map<String, byte[]> others) {}

    private final List<Entry> entries = new ArrayList<>();
    /** All that leaders have sent, whether it was ordered or not. */
    final List<Entry> sent = new ArrayList<>();

    private long term;
    private Optional<String> leader = Optional.empty();

    Optional<String> leader() {
        return leader;
    }

    long term() {
        return term;
    }

    void elect(Optional<String> name) {
        term++;
        leader = name;
    }

    void add(byte[] body) {
        add(body, Map.of());
    }

    /** @param others the bodies for certain followers that differ */
    void add(byte[] body, Map<String, byte[]> others) {
        entries.add(new Entry(term, body, new HashMap<>(others)));
    }

    void send(byte[] body) {
        sent.add(new Entry(term, body, Map.of()));
    }

    long term(int at) {
        return entries.get(at).term();
    }

    int size() {
        return entries.size();
    }

    byte[] body(int at, String follower) {
        Entry entry = entries.get(at);
        return entry.others().getOrDefault(follower, entry.body());
    }

    /** Makes an acknowledged entry disappear for members that have not applied it; a damaged log file has this effect on Raft. */
    void lose(int at) {
        entries.set(at, new Entry(0, new byte[0], Map.of()));
    }
}
