package com.jitrace.chain.ledger;

import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.RefusalReason;
import java.util.function.Supplier;

/** An entry breaks a rule. The rules throw it from any depth, and {@link Ledger} turns it into a {@link BatchRefusal}. */
final class RuleViolationException extends RuntimeException {
    private final RefusalReason reason;

    private RuleViolationException(RefusalReason reason, String detail) {
        super(detail, null, false, false);
        this.reason = reason;
    }

    static RuleViolationException rule(RefusalReason reason, String detail) {
        return new RuleViolationException(reason, detail);
    }

    static void unless(boolean holds, RefusalReason reason, Supplier<String> detail) {
        if (!holds) {
            throw new RuleViolationException(reason, detail.get());
        }
    }

    BatchRefusal at(int entry) {
        return new BatchRefusal(reason, entry, String.valueOf(getMessage()));
    }
}
