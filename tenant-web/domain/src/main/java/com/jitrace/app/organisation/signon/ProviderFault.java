package com.jitrace.app.organisation.signon;

import org.jspecify.annotations.Nullable;

/** The provider did not vouch for a person. */
public final class ProviderFault extends Exception {
    /** Each has the text {@code provider.<reason>}. */
    public enum Reason {
        NOT_ALLOWED,
        SILENT,
        UNREADABLE,
        REFUSED,
        NO_REFRESH,
        NO_ACCESS,
        START_AGAIN,
        NONE
    }

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    ProviderFault(Reason reason) {
        this(reason, null);
    }

    ProviderFault(Reason reason, @Nullable Exception cause) {
        super(cause == null ? reason.name() : reason + ": " + cause.getMessage(), cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
