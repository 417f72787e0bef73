package com.jitrace.chain.entry;

import java.util.Optional;

/** A brand's recall of goods, or the end of a recall. */
public sealed interface RecallOrLiftStatement extends Statement permits RecallStatement, LiftRecallStatement {
    RecallScope scope();

    /** A short code such as "contamination"; never personal text. */
    Optional<String> reason();

    Optional<String> doc();

    @Override
    default long touches() {
        return scope() instanceof RecallScope.OfItems some ? BatchItems.count(some.items()) : 1;
    }
}
