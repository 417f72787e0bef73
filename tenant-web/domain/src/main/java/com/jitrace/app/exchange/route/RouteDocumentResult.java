package com.jitrace.app.exchange.route;

import java.util.List;
import java.util.stream.Stream;

/**
 * What became of a file or document.
 *
 * @param count items; for EPCIS events, for an outgoing table rows
 * @param capture the id of an EPCIS capture, or ""
 * @param faults why it failed, or what was left out
 */
public record RouteDocumentResult(
        State state, int count, List<Long> submissions, String capture, List<IntegrationRouteFault> faults) {
    static final int FAULTS_MAX = 200;

    public enum State {
        /** The next run tries it again. */
        QUEUED,
        /** On its way to the chain. */
        PENDING,
        RECORDED,
        /** Some EPCIS events are stored and have not moved their goods yet. */
        WAITING,
        /** An order, which goes on in the list of shop orders. */
        ACCEPTED,
        /** It names no goods with codes. */
        SKIPPED,
        FAILED,
        SENT
    }

    public RouteDocumentResult {
        if (faults.size() > FAULTS_MAX + 1) {
            faults = Stream.concat(
                            faults.stream().limit(FAULTS_MAX),
                            Stream.of(IntegrationRouteFault.of("routes.more-faults", faults.size() - FAULTS_MAX)))
                    .toList();
        }
    }

    public static RouteDocumentResult of(State state, int count, List<IntegrationRouteFault> faults) {
        return new RouteDocumentResult(state, count, List.of(), "", faults);
    }

    public static RouteDocumentResult failed(List<IntegrationRouteFault> faults) {
        return of(State.FAILED, 0, faults);
    }

    public static RouteDocumentResult failed(IntegrationRouteFault fault) {
        return failed(List.of(fault));
    }

    public boolean isOpen() {
        return state == State.QUEUED || state == State.PENDING;
    }

    boolean isUndone() {
        return state == State.FAILED || state == State.SKIPPED;
    }
}
