package com.jitrace.app.exchange.route;

import java.time.Duration;

/** What a route answers to a file or document, however often it comes; {@code changedAt} is in milliseconds since 1970. */
public record RouteReceipt(String routeId, RouteDocument document, RouteDocumentResult outcome, long changedAt) {
    public static final Duration KEPT = Duration.ofDays(400);

    /** A file that could not be read has to be sent again. */
    public boolean canBeRetried() {
        return outcome.isUndone()
                && !(document.content().isEmpty() && outcome.capture().isEmpty());
    }

    /** Whether the same document, coming again, gets this receipt instead of a new try. */
    public boolean answers(RouteDocument again) {
        return outcome.state() != RouteDocumentResult.State.QUEUED
                && (!outcome.isUndone() || document.arrival().equals(again.arrival()));
    }
}
