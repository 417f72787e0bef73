package com.jitrace.app.goods.outcome;

import java.util.List;

/** Carries refusals out of a transaction, because only an exception takes back what that has written. */
public final class RefusalRollbackException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<Refusal> refusals;

    public RefusalRollbackException(List<Refusal> refusals) {
        this.refusals = refusals;
    }

    public List<Refusal> refusals() {
        return refusals;
    }
}
