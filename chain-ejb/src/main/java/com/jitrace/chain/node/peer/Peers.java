package com.jitrace.chain.node.peer;

import java.util.List;
import java.util.Set;

/** The other nodes that can be reached at present. Messages may be lost, delayed, repeated or reordered. */
public interface Peers extends AutoCloseable {
    /** Receives messages; may be called by any thread. */
    @FunctionalInterface
    interface Listener {
        void heard(String from, PeerMessage message);
    }

    void start(Listener listener);

    /** The names of the reachable nodes: for validators the name in the validator set. */
    List<String> names();

    /** The version of the rules that this node named when it last connected; 0 if it named none. */
    default int rulesOf(String name) {
        return 0;
    }

    /** The nodes that named a newer {@link NodeFormat} when they last connected. Their messages are not heard. */
    default Set<String> withNewerVersion() {
        return Set.of();
    }

    /** Sends a message without waiting for its delivery. */
    void send(String to, PeerMessage message);

    default void sendToAll(PeerMessage message) {
        names().forEach(name -> send(name, message));
    }

    @Override
    void close();

    /** For a node without peers. */
    static Peers none() {
        return new Peers() {
            @Override
            public void start(Listener listener) {
                // no messages will arrive
            }

            @Override
            public List<String> names() {
                return List.of();
            }

            @Override
            public void send(String to, PeerMessage message) {
                throw new IllegalArgumentException("no peer " + to);
            }

            @Override
            public void close() {
                // nothing to release
            }
        };
    }
}
