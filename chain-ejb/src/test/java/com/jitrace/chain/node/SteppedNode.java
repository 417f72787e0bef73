package com.jitrace.chain.node;

import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.validator.Equivocation;
import java.util.List;
import java.util.Optional;

/** A node without threads of its own: it makes a block when the test calls {@link #step}. */
public final class SteppedNode {
    private final Node node;

    private SteppedNode(Node node) {
        this.node = node;
    }

    public static SteppedNode start(Node.Parts parts) {
        return new SteppedNode(Node.assemble(parts));
    }

    public ChainGateway gateway() {
        return node;
    }

    /** Asks without showing a block, which would make its certificate durable. */
    public Optional<String> haltReason() {
        return node.haltReason();
    }

    public boolean step() {
        try {
            return node.step();
        } catch (InterruptedException e) {
            throw new IllegalStateException("nobody interrupts a simulation", e);
        }
    }

    /** The equivocations that this node found. */
    public List<Equivocation> equivocations() {
        return node.equivocations();
    }

    public void close() {
        node.close();
    }
}
