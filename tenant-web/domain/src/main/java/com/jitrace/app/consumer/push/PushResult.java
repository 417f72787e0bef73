package com.jitrace.app.consumer.push;

import com.jitrace.app.outbound.OutboundResponse;

/** What became of a push message. */
public enum PushResult {
    /** The push service has it; that does not say that a phone has shown it. */
    ACCEPTED,
    /** The subscription has ended. */
    GONE,
    REFUSED,
    TRY_LATER;

    static PushResult of(OutboundResponse answer) {
        return switch (answer.status()) {
            case 404, 410 -> GONE;
            case 400, 413 -> REFUSED;
            default -> answer.isSuccess() ? ACCEPTED : TRY_LATER;
        };
    }
}
