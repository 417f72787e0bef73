package com.jitrace.launcher.trouble;

import org.jspecify.annotations.Nullable;

/** The platform cannot start or continue. The message is one line that says what to do; it is shown without a stack trace. */
public final class StartFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private boolean lasting;

    public StartFailedException(String line) {
        super(line);
    }

    public StartFailedException(String line, @Nullable Throwable cause) {
        super(line, cause);
    }

    /** A refusal that each further start would meet too, until a person acts. */
    public static StartFailedException lasting(String line) {
        StartFailedException refusal = new StartFailedException(line);
        refusal.lasting = true;
        return refusal;
    }

    public boolean isLasting() {
        return lasting;
    }
}
