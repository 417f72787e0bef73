package com.jitrace.app.organisation.session;

/** Nothing was done, because the person must show the second factor again first. */
public final class FactorDue extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public FactorDue() {
        super("show the second factor again");
    }
}
