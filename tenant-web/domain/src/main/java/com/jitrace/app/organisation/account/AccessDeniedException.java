package com.jitrace.app.organisation.account;

/** The user's role does not allow this; REST answers 403, and a browser is sent to the sign-in page or gets an error page. */
public final class AccessDeniedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public AccessDeniedException(String message) {
        super(message);
    }
}
