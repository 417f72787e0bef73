package com.jitrace.chain.node;

import com.jitrace.chain.block.Executed;
import com.jitrace.chain.block.Tip;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.node.propose.OrderedBody;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The leader's last bodies and votes. The leader votes only for what is ordered, so its vote says what the ordering would say a round later. Not
 * thread-safe.
 */
final class Announcements {
    /** A node that is further behind gets the bodies from the ordering. */
    private static final int KEPT_MAX = 2;

    private final Deque<OrderedBody> bodies = new ArrayDeque<>();
    private final Deque<CheckpointText> votes = new ArrayDeque<>();

    void sent(OrderedBody body) {
        keep(bodies, body);
    }

    void voted(CheckpointText text) {
        if (!votes.contains(text)) {
            keep(votes, text);
        }
    }

    private static <T> void keep(Deque<T> kept, T newest) {
        kept.addFirst(newest);
        if (kept.size() > KEPT_MAX) {
            kept.removeLast();
        }
    }

    /** Removes the body of the next block if the leader has voted for it; the chain keeps it executed. */
    Optional<OrderedBody> ordered(CertifiedChain chain) {
        for (Optional<OrderedBody> body = next(chain.tip()); body.isPresent(); body = next(chain.tip())) {
            Optional<Executed> block = chain.successor(body.get());
            if (block.isPresent() && votes.contains(chain.text(block.get().tip()))) {
                chain.candidate(block.get());
                return body;
            }
        }
        return Optional.empty();
    }

    /** Removes a body above the tip that has the size of one of the votes. Only its execution shows whether the vote is for it. */
    private Optional<OrderedBody> next(Tip tip) {
        bodies.removeIf(body -> body.header().height() <= tip.height());
        for (OrderedBody body : bodies) {
            long size = tip.log().size() + body.leaves().size();
            if (body.header().height() == tip.height() + 1 && votes.stream().anyMatch(v -> v.size() == size)) {
                bodies.remove(body);
                return Optional.of(body);
            }
        }
        return Optional.empty();
    }
}
