package com.jitrace.chain.node;

import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.validator.Equivocation;

/** Ignores all events; fails on an equivocation. */
final class Unwatched implements BlockPipeline.Watcher {
    @Override
    public void moved() {
        // ignored
    }

    @Override
    public void certified(ExecutedBlock block) {
        // ignored
    }

    @Override
    public void lied(Equivocation lie) {
        throw new AssertionError(lie.toString());
    }
}
