package com.jitrace.app.organisation.session;

/** Nothing was done, because an API key cannot take this step. */
public final class PersonRequiredException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PersonRequiredException() {
        super("an API key cannot take this step");
    }
}
