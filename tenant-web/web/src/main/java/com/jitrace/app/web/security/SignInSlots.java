package com.jitrace.app.web.security;

import com.jitrace.app.limit.MemoryWorkSlots;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Lets as many sign-in forms into Faces as there are processors. Sixty at once would end no sooner, and would leave each other request a sixtieth
 * of the machine.
 */
final class SignInSlots {
    private static final long WAIT_MILLIS_MAX = 30_000;

    private final MemoryWorkSlots slots =
            new MemoryWorkSlots("sign-ins", Runtime.getRuntime().availableProcessors(), WAIT_MILLIS_MAX);

    /** Waits for a slot if the request needs one; throws {@link com.jitrace.app.limit.NoFreeSlotException}. */
    MemoryWorkSlots.Slot admit(HttpRequestGuardInput asked, HttpServletRequest request) {
        // asking for the fields reads the whole form first, so a slow sender holds no slot
        boolean signsIn = !asked.reads()
                && asked.path().equals("/console/signin.xhtml")
                && !request.getParameterMap().isEmpty();
        return signsIn ? slots.take() : () -> {};
    }
}
