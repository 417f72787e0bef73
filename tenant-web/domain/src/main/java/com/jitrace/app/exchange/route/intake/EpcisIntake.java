package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.epcis.capture.EpcisCapture;
import com.jitrace.app.exchange.epcis.capture.EpcisCaptureService;
import com.jitrace.app.exchange.epcis.capture.PendingEpcisEventService;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.text.BilingualText;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;

/** Captures an EPCIS document as the REST interface does. A capture knows the events that it has, so a crash before the receipt does no harm. */
@ApplicationScoped
class EpcisIntake {
    private final EpcisCaptureService epcisCaptureService;
    private final PendingEpcisEventService pendingEpcisEventService;

    @Inject
    EpcisIntake(EpcisCaptureService epcisCaptureService, PendingEpcisEventService pendingEpcisEventService) {
        this.pendingEpcisEventService = pendingEpcisEventService;
        this.epcisCaptureService = epcisCaptureService;
    }

    RouteDocumentResult take(IntegrationRoute route, byte[] file) {
        try {
            return outcome(epcisCaptureService.capture(
                    new ByteArrayInputStream(file),
                    route.setting("on-fault").equals("rest")
                            ? EpcisCapture.OnError.PROCEED
                            : EpcisCapture.OnError.ROLLBACK));
        } catch (EpcisException e) {
            if (e.kind() == EpcisException.Kind.TOO_MANY) {
                throw new IntegrationRouteException("routes.busy");
            }
            return e.faults().isEmpty()
                    ? RouteDocumentResult.failed(
                            IntegrationRouteFault.of("routes.epcis", String.valueOf(e.getMessage())))
                    : RouteDocumentResult.failed(faults(e.faults()));
        }
    }

    RouteDocumentResult look(String capture) {
        return epcisCaptureService
                .find(capture)
                .map(EpcisIntake::outcome)
                .orElseGet(() -> RouteDocumentResult.failed(IntegrationRouteFault.of("routes.capture-forgotten")));
    }

    RouteDocumentResult runAgain(String capture) {
        pendingEpcisEventService.runAgain(capture);
        return look(capture);
    }

    private static RouteDocumentResult outcome(EpcisCapture capture) {
        List<IntegrationRouteFault> remarks = new ArrayList<>(faults(capture.errors()));
        if (capture.waiting() + capture.onlyStored() > 0) {
            remarks.add(IntegrationRouteFault.of(
                    "captures.counts", capture.moved(), capture.waiting(), capture.onlyStored()));
        }
        remarks.addAll(faults(capture.warnings()));
        capture.notes()
                .forEach(note -> remarks.add(IntegrationRouteFault.worded(
                        note.first().code(),
                        BilingualText.of(
                                "captures.note", note.events(), note.first().detail()))));
        return new RouteDocumentResult(
                state(capture), capture.stored() + capture.repeated(), List.of(), capture.id(), remarks);
    }

    private static RouteDocumentResult.State state(EpcisCapture capture) {
        if (capture.running()) {
            return RouteDocumentResult.State.PENDING;
        } else if (!capture.success()
                && (capture.stored() == 0 || capture.onError() == EpcisCapture.OnError.ROLLBACK)) {
            return RouteDocumentResult.State.FAILED;
        }
        return capture.waiting() > 0 ? RouteDocumentResult.State.WAITING : RouteDocumentResult.State.RECORDED;
    }

    private static List<IntegrationRouteFault> faults(List<EpcisEventFault> faults) {
        return faults.stream()
                .map(fault -> new IntegrationRouteFault(
                        fault.event(),
                        IntegrationRouteFault.EVENT,
                        "",
                        fault.code(),
                        BilingualText.of("routes.epcis", fault.detail()),
                        ""))
                .toList();
    }
}
