package com.jitrace.chain.adapter.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.util.Collection;
import java.util.HashMap;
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
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.NetUtils;

/**
 * Makes the Raft group follow the validator set, one node at a time. Validators vote in the group. Every other node that is reachable listens, so
 * that it has each proposed block by the time it becomes a validator. Until a change is complete, the old group orders the blocks. That is safe,
 * because certificates depend on the validator set alone.
 */
final class RaftMembership {
    private static final System.Logger LOG = System.getLogger(RaftMembership.class.getName());

    /** Pause before a failed step is tried again. */
    static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Raft may never answer a request. If the request succeeded, the group's configuration shows it. */
    static final long ANSWER_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

    /** No other change can be made while Raft waits for a new listener, so one that failed waits twice as long each time, up to 17 minutes. */
    private static final int DOUBLINGS_MAX = 9;

    private static final int CONNECT_MILLIS_MAX = 1_000;

    private record Failures(int count, long retryAt) {}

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
    private final Map<String, Failures> failedListeners = new HashMap<>();
    /** The listener that the last step adds. */
    private Optional<String> invited = Optional.empty();
    /** When Ratis gives up on a new member, it stops sending to the listeners too, until they are added again. */
    private boolean listenersAreCutOff;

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
        listenersAreCutOff &= !listeners.isEmpty();
        Optional<Step> step = Optional.of(next(voters, listeners, names, heard))
                .filter(next -> !next.equals(new Step(voters, listeners)));
        invited = step.stream()
                .flatMap(s -> s.listeners().stream())
                .filter(name -> !listeners.contains(name) && !voters.contains(name))
                .findFirst();
        step.ifPresent(s -> {
            LOG.log(Level.INFO, "{0}: {1} shall order, {2} listen", self, s.voters(), s.listeners());
            notBefore = now + AGAIN_NANOS;
        });
        return step;
    }

    /**
     * First removes a voter that is no validator, because it counts for the group's majority even if it is gone for ever. Then adds a validator
     * that is reachable, then removes listeners that are not, and at last adds a listener.
     */
    private Step next(Set<String> voters, Set<String> listeners, Set<String> names, Collection<String> heard) {
        Set<String> reachable = new TreeSet<>(heard);
        reachable.retainAll(addresses.keySet());
        Set<String> order = new TreeSet<>(voters);
        Set<String> listen = new TreeSet<>(listenersAreCutOff ? Set.of() : listeners);
        listen.retainAll(reachable);
        Optional<String> leaving =
                voters.stream().filter(v -> !names.contains(v)).findFirst();
        Optional<String> coming = reachable.stream()
                .filter(n -> names.contains(n) && !voters.contains(n))
                .findFirst();
        if (leaving.isPresent()) {
            order.remove(leaving.get());
            leaving.filter(reachable::contains).ifPresent(listen::add);
        } else if (coming.isPresent()) {
            // Ratis 3.3 never counts a listener as caught up. Promoted directly, it would take no part in the next
            // election, and any listener that has failed would fail the change. So they all leave for a moment.
            listen.clear();
            if (listeners.isEmpty()) {
                order.add(coming.get());
            }
        } else if (listen.equals(listeners)) {
            reachable.stream()
                    .filter(n -> !voters.contains(n) && !listeners.contains(n) && mayBeInvited(n))
                    .findFirst()
                    .ifPresent(listen::add);
        }
        return new Step(order, listen);
    }

    /**
     * Fails if the last step adds a listener whose Raft port is closed, as on a node that still starts or has halted. While blocks are ordered
     * steadily, Ratis would wait for it without a limit, and refuse each other change meanwhile.
     */
    synchronized CompletableFuture<Void> checkInvited() {
        return invited.map(addresses::get)
                .map(address -> CompletableFuture.runAsync(() -> connect(address), Thread::startVirtualThread))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private static void connect(String address) {
        try (Socket socket = new Socket()) {
            socket.connect(NetUtils.createSocketAddr(address), CONNECT_MILLIS_MAX);
        } catch (IOException e) {
            throw new UncheckedIOException("Raft's port " + address + " does not answer", e);
        }
    }

    private boolean mayBeInvited(String name) {
        Failures failures = failedListeners.get(name);
        return failures == null || nanos.getAsLong() - failures.retryAt() >= 0;
    }

    private void answered(boolean success, boolean memberWasSilent) {
        long now = nanos.getAsLong();
        asked = Optional.empty();
        notBefore = success || memberWasSilent ? now : now + AGAIN_NANOS;
        listenersAreCutOff |= memberWasSilent;
        if (success) {
            invited.ifPresent(failedListeners::remove);
        } else if (invited.isPresent()) {
            Failures before = failedListeners.getOrDefault(invited.get(), new Failures(0, now));
            int count = before.count() + 1;
            failedListeners.put(
                    invited.get(), new Failures(count, now + (AGAIN_NANOS << Math.min(count, DOUBLINGS_MAX))));
        }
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
                    Throwable cause =
                            failure == null ? reply.getException() : JavaUtils.unwrapCompletionException(failure);
                    answered(failure == null && reply.isSuccess(), cause instanceof ReconfigurationTimeoutException);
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
