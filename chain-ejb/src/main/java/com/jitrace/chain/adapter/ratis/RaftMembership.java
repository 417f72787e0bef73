package com.jitrace.chain.adapter.ratis;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;

/**
 * Makes the Raft group follow the validator set, one node at a time. Validators vote in the group; a node that left the set remains as a listener
 * while it is reachable. Raft brings a new member up to date before it counts. Until the change is complete, the old group orders the blocks. That
 * is safe, because certificates depend on the validator set alone.
 */
final class RaftMembership {
    private static final System.Logger LOG = System.getLogger(RaftMembership.class.getName());

    /** Pause between two steps, or before a failed step is tried again. */
    static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Raft may never answer a request. If the request succeeded, the group's configuration shows it. */
    static final long ANSWER_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

    /**
     * The next configuration of the group.
     *
     * @param voters the members that elect the leader and acknowledge blocks
     * @param listeners the members that only receive blocks
     */
    record Step(Set<String> voters, Set<String> listeners) {
        Step {
            voters = new TreeSet<>(voters);
            listeners = new TreeSet<>(listeners);
        }
    }

    private final String self;
    private final LongSupplier nanos;
    private Map<String, String> addresses;
    private Optional<CompletableFuture<RaftClientReply>> asked = Optional.empty();
    private long askedAt;
    private long notBefore;

    /** @param addresses host:port by name */
    RaftMembership(String self, Map<String, String> addresses, LongSupplier nanos) {
        this.self = self;
        this.addresses = new TreeMap<>(addresses);
        this.nanos = nanos;
        this.notBefore = nanos.getAsLong();
    }

    synchronized void addresses(Map<String, String> now) {
        addresses = new TreeMap<>(now);
    }

    /** Whether no other node is known at present. */
    synchronized boolean alone() {
        return addresses.size() == 1;
    }

    /** The Raft peers with these names; names without a known address are left out. */
    synchronized List<RaftPeer> peers(Collection<String> names, RaftPeerRole role) {
        return new TreeSet<>(names)
                .stream()
                        .filter(addresses::containsKey)
                        .map(name -> RaftPeer.newBuilder()
                                .setId(name)
                                .setAddress(addresses.get(name))
                                .setStartupRole(role)
                                .build())
                        .toList();
    }

    SetConfigurationRequest.Arguments arguments(Step step) {
        return SetConfigurationRequest.Arguments.newBuilder()
                .setServersInNewConf(peers(step.voters(), RaftPeerRole.FOLLOWER))
                .setListenersInNewConf(peers(step.listeners(), RaftPeerRole.LISTENER))
                .build();
    }

    static Set<String> names(Collection<RaftPeer> peers) {
        return peers.stream().map(p -> p.getId().toString()).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The next change to request from Raft; empty if the group is as it should be, or if a change is under way.
     *
     * @param voters the present voters
     * @param listeners the present listeners
     * @param names the validator set
     * @param heard the nodes that were heard lately
     */
    synchronized Optional<Step> due(
            Set<String> voters, Set<String> listeners, Set<String> names, Collection<String> heard) {
        long now = nanos.getAsLong();
        if (asked.isPresent() && now - askedAt < ANSWER_NANOS_MAX || now - notBefore < 0) {
            return Optional.empty();
        }
        if (asked.isPresent()) {
            LOG.log(Level.WARNING, "{0}: Raft did not answer whether who orders was changed", self);
            asked = Optional.empty();
        }
        Optional<Step> step = next(voters, listeners, names, heard);
        step.ifPresent(s -> {
            LOG.log(Level.INFO, "{0}: {1} shall order, {2} listen", self, s.voters(), s.listeners());
            notBefore = now + AGAIN_NANOS;
        });
        return step;
    }

    /**
     * First removes a voter that is no validator, because it counts for the group's majority even if it is gone for ever. Then adds a validator
     * that is reachable. Listeners that are not reachable are removed; they get the missing blocks as certified blocks.
     */
    private Optional<Step> next(
            Set<String> voters, Set<String> listeners, Set<String> names, Collection<String> heard) {
        Set<String> order = new TreeSet<>(voters);
        Set<String> listen = new TreeSet<>(listeners);
        listen.retainAll(heard);
        Optional<String> leaving =
                voters.stream().filter(v -> !names.contains(v)).findFirst();
        Optional<String> coming = names.stream()
                .filter(n -> !voters.contains(n) && heard.contains(n) && addresses.containsKey(n))
                .sorted()
                .findFirst();
        if (leaving.isPresent()) {
            order.remove(leaving.get());
            leaving.filter(heard::contains).ifPresent(listen::add);
        } else {
            coming.ifPresent(order::add);
        }
        listen.removeAll(order);
        listen.retainAll(addresses.keySet());
        Step step = new Step(order, listen);
        return step.equals(new Step(voters, listeners)) ? Optional.empty() : Optional.of(step);
    }

    /** Registers the request that is under way. If it fails, {@link #due} returns the step again. */
    void under(CompletableFuture<RaftClientReply> answer) {
        synchronized (this) {
            asked = Optional.of(answer);
            askedAt = nanos.getAsLong();
        }
        answer.whenComplete((reply, failure) -> {
            synchronized (this) {
                if (asked.filter(a -> a == answer).isPresent()) {
                    asked = Optional.empty();
                    notBefore = nanos.getAsLong() + AGAIN_NANOS;
                }
            }
            if (failure != null || !reply.isSuccess()) {
                LOG.log(
                        Level.WARNING,
                        "{0}: who orders could not be changed now: {1}",
                        self,
                        String.valueOf(failure != null ? failure.getMessage() : reply.getException()));
            }
        });
    }
}
