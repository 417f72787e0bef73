package com.jitrace.app.organisation.session;

/** Nothing was done, because the person must show the second factor again first. */
public final class SecondFactorRequiredException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SecondFactorRequiredException() {
        super("show the second factor again");
    }
}
