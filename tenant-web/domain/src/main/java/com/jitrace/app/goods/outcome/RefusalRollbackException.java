package com.jitrace.app.goods.outcome;

import java.util.List;

/** Carries refusals out of a transaction, because only an exception takes back what that has written. */
public final class RefusalRollbackException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<MovementRefusal> refusals;

    public RefusalRollbackException(List<MovementRefusal> refusals) {
        this.refusals = refusals;
    }

    public List<MovementRefusal> refusals() {
        return refusals;
    }
}
