package com.jitrace.app.web.security.signin;

import com.jitrace.app.limit.NoFreeSlotException;
import jakarta.enterprise.context.RequestScoped;
import java.util.Optional;

/** Carries the reason why no password was checked past the container's identity store, which can only accept or refuse. */
@RequestScoped
class SignInDelayReason {
    private long seconds;
    private Optional<NoFreeSlotException> busy = Optional.empty();

    long seconds() {
        return seconds;
    }

    void of(long newSeconds) {
        seconds = newSeconds;
    }

    void because(NoFreeSlotException reason) {
        busy = Optional.of(reason);
    }

    /** Throws {@link NoFreeSlotException} if the password was not checked because the server is busy; such a try counts for nobody. */
    void throwIfBusy() {
        busy.ifPresent(reason -> {
            throw reason;
        });
    }
}
