package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.epcis.capture.Capture;
import com.jitrace.app.exchange.epcis.capture.CapturingEvents;
import com.jitrace.app.exchange.epcis.format.EpcisProblem;
import com.jitrace.app.exchange.epcis.format.EventFault;
import com.jitrace.app.exchange.route.DocumentOutcome;
import com.jitrace.app.exchange.route.Route;
import com.jitrace.app.exchange.route.RouteFailure;
import com.jitrace.app.exchange.route.RouteFault;
import com.jitrace.app.text.Translated;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.Stream;

/** Captures an EPCIS document as the REST interface does. A capture knows the events that it has, so a crash before the receipt does no harm. */
@ApplicationScoped
class EpcisIntake {
    private final CapturingEvents capturing;

    @Inject
    EpcisIntake(CapturingEvents capturing) {
        this.capturing = capturing;
    }

    DocumentOutcome take(Route route, byte[] file) {
        try {
            return outcome(capturing.capture(
                    new ByteArrayInputStream(file),
                    route.setting("on-fault").equals("rest") ? Capture.OnError.PROCEED : Capture.OnError.ROLLBACK));
        } catch (EpcisProblem e) {
            if (e.kind() == EpcisProblem.Kind.TOO_MANY) {
                throw new RouteFailure("routes.busy");
            }
            return e.faults().isEmpty()
                    ? DocumentOutcome.failed(RouteFault.of("routes.epcis", String.valueOf(e.getMessage())))
                    : DocumentOutcome.failed(faults(e.faults()));
        }
    }

    DocumentOutcome look(String capture) {
        return capturing
                .find(capture)
                .map(EpcisIntake::outcome)
                .orElseGet(() -> DocumentOutcome.failed(RouteFault.of("routes.capture-forgotten")));
    }

    private static DocumentOutcome outcome(Capture capture) {
        int events = capture.stored() + capture.repeated();
        DocumentOutcome.State ended =
                capture.success() || (capture.stored() > 0 && capture.onError() == Capture.OnError.PROCEED)
                        ? DocumentOutcome.State.RECORDED
                        : DocumentOutcome.State.FAILED;
        return new DocumentOutcome(
                capture.running() ? DocumentOutcome.State.PENDING : ended,
                events,
                List.of(),
                capture.id(),
                faults(Stream.concat(capture.errors().stream(), capture.warnings().stream())
                        .toList()));
    }

    private static List<RouteFault> faults(List<EventFault> faults) {
        return faults.stream()
                .map(fault -> new RouteFault(
                        fault.event(),
                        RouteFault.EVENT,
                        "",
                        fault.code(),
                        Translated.of("routes.epcis", fault.detail()),
                        ""))
                .toList();
    }
}
