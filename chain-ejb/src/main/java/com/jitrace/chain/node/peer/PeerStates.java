package com.jitrace.chain.node.peer;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.validator.Vote;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The last status of every other node, and when it arrived. A node may lie: this information decides which node to ask, never what is true. */
public final class PeerStates {
    /** A node counts as absent if it was silent for longer than this. */
    public static final long SILENCE_MILLIS_MAX = 5_000;

    /** @param at arrival by this node's clock, milliseconds UTC */
    public record Heard(PeerMessage.Standing standing, long at) {}

    private final Map<String, Heard> last = new HashMap<>();

    /** Answers to the present round of questions. Status messages that were sent earlier and arrive late do not count. */
    private final Map<String, PeerMessage.Standing> answers = new HashMap<>();

    private long round;

    public synchronized void hear(String from, PeerMessage.Standing standing, long now) {
        last.put(from, new Heard(standing, now));
        if (round != 0 && standing.answers() == round) {
            answers.put(from, standing);
        }
    }

    /** Forgets the vote that this node claimed last. */
    public synchronized void forgetVote(String name) {
        last.computeIfPresent(name, (n, heard) -> new Heard(heard.standing().withoutVote(), heard.at()));
    }

    /** Starts a new round and forgets all answers. Numbers never repeat, so answers to earlier rounds do not count, not even after a restart. */
    public synchronized void newRound(long now) {
        round = Math.max(round + 1, now);
        answers.clear();
    }

    public synchronized long round() {
        return round;
    }

    /** How many other validators of the set answered. */
    public synchronized int answered(ValidatorSet set, String self) {
        return (int) set.validators().stream()
                .filter(v -> !v.name().equals(self) && answers.containsKey(v.name()))
                .count();
    }

    /** How many other validators of the set sent a message since then. */
    public synchronized int heardSince(ValidatorSet set, String self, long since) {
        return (int) set.validators().stream()
                .filter(v -> !v.name().equals(self))
                .filter(v -> last.containsKey(v.name()) && last.get(v.name()).at() >= since)
                .count();
    }

    /** All nodes, validators or not, that sent a message since then. */
    public synchronized List<String> heardSince(long since) {
        return last.entrySet().stream()
                .filter(e -> e.getValue().at() >= since)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The checkpoint texts above a log of this size that these validators say they voted for. */
    public synchronized Set<String> votes(Collection<String> validators, long size) {
        return validators.stream()
                .flatMap(name ->
                        Optional.ofNullable(last.get(name)).flatMap(heard -> vote(heard.standing(), size)).stream())
                .collect(Collectors.toSet());
    }

    /** The nodes that claim to be above this height, the highest first. */
    public synchronized List<String> above(long height, long since) {
        return last.entrySet().stream()
                .filter(e ->
                        e.getValue().at() >= since && e.getValue().standing().height() > height)
                .sorted(Comparator.<Map.Entry<String, Heard>>comparingLong(
                                e -> -e.getValue().standing().height())
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether an answer proves that there is a certified block above a log of this size. */
    public synchronized boolean provenAbove(ValidatorSet set, long size) {
        return answers.values().stream()
                .flatMap(standing -> standing.certificate().flatMap(CheckpointCertificate::parse).stream())
                .anyMatch(c -> c.checkpoint().size() > size && c.certifiedBy(set));
    }

    /** How many answers claim a height above this one. */
    public synchronized int saidAbove(long height) {
        return (int) answers.values().stream()
                .filter(standing -> standing.height() > height)
                .count();
    }

    /**
     * What the answers say about the next block.
     *
     * @param voters the validators that voted for the block with the most votes; empty if there are no votes
     * @param certain false while missing answers can still decide which block can get a quorum
     */
    public record Choice(List<String> voters, boolean certain) {}

    /** Selects the block above a log of this size that a new leader should propose if it has not voted itself. */
    public synchronized Choice choice(ValidatorSet set, String self, long size) {
        Map<String, List<String>> byText = new HashMap<>();
        int free = set.named(self).isPresent() ? 1 : 0;
        int silent = 0;
        for (VerificationKey validator : set.validators()) {
            String name = validator.name();
            if (name.equals(self)) {
                continue;
            }
            Optional<PeerMessage.Standing> answer = Optional.ofNullable(answers.get(name));
            // A validator may have voted after its answer, for an ordered block that this leader has skipped.
            Optional<String> voted = answer.flatMap(standing -> vote(standing, size))
                    .or(() -> Optional.ofNullable(last.get(name)).flatMap(heard -> vote(heard.standing(), size)));
            voted.ifPresent(
                    text -> byText.computeIfAbsent(text, t -> new ArrayList<>()).add(name));
            silent += answer.isEmpty() && voted.isEmpty() ? 1 : 0;
            free += answer.isPresent() && voted.isEmpty() ? 1 : 0;
        }
        List<String> most = byText.entrySet().stream()
                .min(Comparator.<Map.Entry<String, List<String>>>comparingInt(
                                e -> -e.getValue().size())
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getValue)
                .orElse(List.of());
        return new Choice(List.copyOf(most), silent == 0 || most.size() + free >= set.quorum());
    }

    private static Optional<String> vote(PeerMessage.Standing standing, long aboveSize) {
        return standing.vote()
                .flatMap(Vote::parse)
                .filter(v -> v.text().size() > aboveSize)
                .map(v -> v.text().text());
    }

    /** How far this node's clock is ahead of the median of all validators that were heard, in milliseconds; negative if it is behind. */
    public synchronized long clockAhead(ValidatorSet set, long now, long since) {
        List<Long> ahead = new ArrayList<>(List.of(0L));
        last.forEach((name, heard) -> {
            if (heard.at() >= since && set.named(name).isPresent()) {
                ahead.add(heard.standing().clock() - heard.at());
            }
        });
        ahead.sort(Comparator.naturalOrder());
        return -ahead.get(ahead.size() / 2);
    }

    public synchronized Map<String, Heard> heard() {
        return Map.copyOf(last);
    }

    public synchronized Map<String, PeerMessage.Standing> all() {
        Map<String, PeerMessage.Standing> all = new HashMap<>();
        last.forEach((name, heard) -> all.put(name, heard.standing()));
        return all;
    }
}
