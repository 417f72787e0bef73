package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.epcis.capture.Capture;
import com.jitrace.app.exchange.epcis.capture.CapturingEvents;
import com.jitrace.app.exchange.epcis.capture.HandlingOpenEvents;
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
import java.util.ArrayList;
import java.util.List;

/** Captures an EPCIS document as the REST interface does. A capture knows the events that it has, so a crash before the receipt does no harm. */
@ApplicationScoped
class EpcisIntake {
    private final CapturingEvents capturing;
    private final HandlingOpenEvents handling;

    @Inject
    EpcisIntake(CapturingEvents capturing, HandlingOpenEvents handling) {
        this.handling = handling;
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

    DocumentOutcome runAgain(String capture) {
        handling.runAgain(capture);
        return look(capture);
    }

    private static DocumentOutcome outcome(Capture capture) {
        List<RouteFault> remarks = new ArrayList<>(faults(capture.errors()));
        if (capture.waiting() + capture.onlyStored() > 0) {
            remarks.add(RouteFault.of("captures.counts", capture.moved(), capture.waiting(), capture.onlyStored()));
        }
        remarks.addAll(faults(capture.warnings()));
        capture.notes()
                .forEach(note -> remarks.add(RouteFault.worded(
                        note.first().code(),
                        Translated.of(
                                "captures.note", note.events(), note.first().detail()))));
        return new DocumentOutcome(
                state(capture), capture.stored() + capture.repeated(), List.of(), capture.id(), remarks);
    }

    private static DocumentOutcome.State state(Capture capture) {
        if (capture.running()) {
            return DocumentOutcome.State.PENDING;
        } else if (!capture.success() && (capture.stored() == 0 || capture.onError() == Capture.OnError.ROLLBACK)) {
            return DocumentOutcome.State.FAILED;
        }
        return capture.waiting() > 0 ? DocumentOutcome.State.WAITING : DocumentOutcome.State.RECORDED;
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
