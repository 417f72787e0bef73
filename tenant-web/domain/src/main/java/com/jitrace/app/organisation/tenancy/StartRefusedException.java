package com.jitrace.app.organisation.tenancy;

/** The application must not run on these databases. The launcher finds this exception in the log by its name, and shows the message, one sentence. */
public final class StartRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StartRefusedException(String sentence) {
        super(sentence);
    }
}
