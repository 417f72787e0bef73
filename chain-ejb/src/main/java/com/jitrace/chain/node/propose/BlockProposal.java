package com.jitrace.chain.node.propose;

import java.util.Arrays;

/** A body, and the term of the leader that proposed it. */
public record BlockProposal(long term, OrderedBlockBody body) {
    public long height() {
        return body.header().height();
    }

    public boolean hasBodyOf(BlockProposal other) {
        return Arrays.equals(body.bytes(), other.body.bytes());
    }
}
