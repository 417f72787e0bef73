package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.epcis.capture.EpcisCapture;
import com.jitrace.app.exchange.epcis.capture.EpcisCaptureService;
import com.jitrace.app.exchange.epcis.capture.OpenEventService;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.exchange.route.DocumentResult;
import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.RouteException;
import com.jitrace.app.exchange.route.RouteFault;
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
    private final OpenEventService openEventService;

    @Inject
    EpcisIntake(EpcisCaptureService epcisCaptureService, OpenEventService openEventService) {
        this.openEventService = openEventService;
        this.epcisCaptureService = epcisCaptureService;
    }

    DocumentResult take(IntegrationRoute route, byte[] file) {
        try {
            return outcome(epcisCaptureService.capture(
                    new ByteArrayInputStream(file),
                    route.setting("on-fault").equals("rest")
                            ? EpcisCapture.OnError.PROCEED
                            : EpcisCapture.OnError.ROLLBACK));
        } catch (EpcisException e) {
            if (e.kind() == EpcisException.Kind.TOO_MANY) {
                throw new RouteException("routes.busy");
            }
            return e.faults().isEmpty()
                    ? DocumentResult.failed(RouteFault.of("routes.epcis", String.valueOf(e.getMessage())))
                    : DocumentResult.failed(faults(e.faults()));
        }
    }

    DocumentResult look(String capture) {
        return epcisCaptureService
                .find(capture)
                .map(EpcisIntake::outcome)
                .orElseGet(() -> DocumentResult.failed(RouteFault.of("routes.capture-forgotten")));
    }

    DocumentResult runAgain(String capture) {
        openEventService.runAgain(capture);
        return look(capture);
    }

    private static DocumentResult outcome(EpcisCapture capture) {
        List<RouteFault> remarks = new ArrayList<>(faults(capture.errors()));
        if (capture.waiting() + capture.onlyStored() > 0) {
            remarks.add(RouteFault.of("captures.counts", capture.moved(), capture.waiting(), capture.onlyStored()));
        }
        remarks.addAll(faults(capture.warnings()));
        capture.notes()
                .forEach(note -> remarks.add(RouteFault.worded(
                        note.first().code(),
                        BilingualText.of(
                                "captures.note", note.events(), note.first().detail()))));
        return new DocumentResult(
                state(capture), capture.stored() + capture.repeated(), List.of(), capture.id(), remarks);
    }

    private static DocumentResult.State state(EpcisCapture capture) {
        if (capture.running()) {
            return DocumentResult.State.PENDING;
        } else if (!capture.success()
                && (capture.stored() == 0 || capture.onError() == EpcisCapture.OnError.ROLLBACK)) {
            return DocumentResult.State.FAILED;
        }
        return capture.waiting() > 0 ? DocumentResult.State.WAITING : DocumentResult.State.RECORDED;
    }

    private static List<RouteFault> faults(List<EpcisEventFault> faults) {
        return faults.stream()
                .map(fault -> new RouteFault(
                        fault.event(),
                        RouteFault.EVENT,
                        "",
                        fault.code(),
                        BilingualText.of("routes.epcis", fault.detail()),
                        ""))
                .toList();
    }
}
