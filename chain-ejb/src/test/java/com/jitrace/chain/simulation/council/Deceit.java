package com.jitrace.chain.simulation.council;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.gateway.LeaderFault;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.simulation.ChangedBlocks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A validator that keeps to one lie. Unlike a {@link Liar}, it never falls silent and never gives up the lead. */
final class Deceit {
    private static final long HOUR_MILLIS = 3_600_000;

    enum Kind {
        INVALID_BLOCKS(LeaderFault.INVALID_BLOCK),
        /** Followers get different blocks, and some are told that the leader has theirs. */
        DIFFERENT_BLOCKS(LeaderFault.TWO_BLOCKS),
        TWO_BLOCKS_IN_A_ROW(LeaderFault.TWO_BLOCKS),
        /** Only the batches of its own clients get into blocks. */
        LEAVES_OUT(LeaderFault.BATCH_LEFT_OUT),
        BLOCKS_OF_THE_FUTURE(LeaderFault.BATCH_LEFT_OUT),
        /** As a follower, it complains about an honest leader and names a block that was never sent. */
        SLANDER(LeaderFault.TWO_BLOCKS);

        final LeaderFault fault;

        Kind(LeaderFault fault) {
            this.fault = fault;
        }
    }

    private final Member self;
    private final Kind kind;
    private final Map<String, String> variants = new TreeMap<>();

    Deceit(Member self, Kind kind) {
        this.self = self;
        this.kind = kind;
        List<String> names = new ArrayList<>(self.names());
        Collections.shuffle(names, self.shared.chance());
        int few = self.shared.chance().nextInt(1, names.size());
        names.forEach(name -> variants.put(name, names.indexOf(name) < few ? names.getFirst() : names.getLast()));
    }

    static PeerMessage received(long term, byte[] body) {
        return PeerMessage.Received.of(term, BlockBody.height(body), body);
    }

    void propose(byte[] body) {
        Log log = self.log();
        switch (kind) {
            case INVALID_BLOCKS -> log.add(ChangedBlocks.withWrongState(body));
            case DIFFERENT_BLOCKS -> split(body);
            case TWO_BLOCKS_IN_A_ROW -> {
                log.add(body);
                log.add(ChangedBlocks.withProposer(body, self.names().getFirst()));
            }
            case BLOCKS_OF_THE_FUTURE ->
                log.add(new Liar(self).variant(HOUR_MILLIS).orElseThrow().body());
            case LEAVES_OUT, SLANDER -> log.add(body);
        }
    }

    private void split(byte[] body) {
        Map<String, byte[]> bodies = new HashMap<>();
        variants.forEach((name, proposer) -> {
            byte[] its = ChangedBlocks.withProposer(body, proposer);
            bodies.put(name, its);
            if (self.shared.chance().nextBoolean()) {
                post(name, received(self.term(), its));
            }
        });
        self.log().add(body, bodies);
    }

    boolean ignores(PeerMessage message) {
        return kind == Kind.LEAVES_OUT && message instanceof PeerMessage.Offer;
    }

    void send(String to, PeerMessage message) {
        if (kind == Kind.SLANDER) {
            self.leader().ifPresent(leader -> post(to, new PeerMessage.Complaint(leader, kind.fault)));
            post(
                    to,
                    message instanceof PeerMessage.Received got
                            ? new PeerMessage.Received(got.term(), got.height(), World.hash("never sent"))
                            : message);
        } else if (self.leads()) {
            if (kind != Kind.BLOCKS_OF_THE_FUTURE || !(message instanceof PeerMessage.Received)) {
                post(to, message);
            }
        } else if (message instanceof PeerMessage.Standing truth) {
            // Once it is put out, it helps with nothing, and sends the new leader after a block that does not exist.
            post(
                    to,
                    new PeerMessage.Standing(
                            truth.height(),
                            truth.certificate(),
                            truth.clock(),
                            Optional.of(new Liar(self).inventedVote()),
                            0,
                            truth.answers()));
        }
    }

    private void post(String to, PeerMessage message) {
        self.shared.wires().post(self.name, to, message);
    }
}
