package com.jitrace.chain.node;

import com.jitrace.chain.node.propose.BlockOrdering;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Delivers proposed bodies at once, in the order of the proposals. */
public final class DirectOrdering implements BlockOrdering {
    private Consumer consumer = (ofTerm, body) -> Taking.DONE;
    private volatile Optional<String> trouble = Optional.empty();

    void fail(String why) {
        trouble = Optional.of(why);
    }

    @Override
    public Optional<String> trouble() {
        return trouble;
    }

    @Override
    public synchronized void start(Consumer to) {
        consumer = to;
    }

    @Override
    public boolean leads() {
        return true;
    }

    @Override
    public synchronized CompletableFuture<Boolean> propose(byte[] body) {
        consumer.ordered(term(), body);
        return CompletableFuture.completedFuture(true);
    }

    @Override
    public long term() {
        return 1;
    }

    @Override
    public Optional<String> leader() {
        return Optional.empty();
    }

    @Override
    public void handOver(List<String> heard) {
        // there is no other node
    }

    @Override
    public void close() {
        // nothing to release
    }
}
