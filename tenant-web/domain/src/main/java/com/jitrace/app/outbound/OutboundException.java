package com.jitrace.app.outbound;

import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A connection was not allowed, or gave no whole answer. */
public final class OutboundException extends IOException {
    public enum Reason {
        MALFORMED,
        NOT_ENCRYPTED,
        NOT_PUBLIC,
        UNKNOWN_HOST,
        UNREACHABLE,
        CERTIFICATE,
        TIMEOUT,
        TOO_LARGE;

        /** The key of the text that says what to do. */
        public String textKey() {
            return "outbound." + name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    OutboundException(Reason reason) {
        this(reason, null);
    }

    OutboundException(Reason reason, @Nullable Exception cause) {
        super(reason.name(), cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
