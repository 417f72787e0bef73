package com.jitrace.app.web.epcis;

import com.jitrace.app.exchange.epcis.capture.EpcisCapture;
import com.jitrace.app.exchange.epcis.capture.EpcisCaptureService;
import com.jitrace.app.exchange.epcis.capture.EpcisEventProofService;
import com.jitrace.app.exchange.epcis.capture.PendingEpcisEventService;
import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.exchange.epcis.format.EpcisSyntax;
import com.jitrace.app.exchange.epcis.query.EpcisQueryService;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.limit.MemoryWorkSlots;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** The paths that take events. */
@ApplicationScoped
public class EpcisCaptureEndpoints {
    private static final String BEHAVIOUR = "GS1-Capture-Error-Behaviour";
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(40);
    private static final MemoryWorkSlots WAITERS = new MemoryWorkSlots("single EPCIS events", 32, 1_000);

    private final EpcisCaptureService epcisCaptureService;
    private final EpcisQueryService epcisQueryService;
    private final EpcisEventProofService epcisEventProofService;
    private final PendingEpcisEventService pendingEpcisEventService;

    @Inject
    EpcisCaptureEndpoints(
            EpcisCaptureService epcisCaptureService,
            EpcisQueryService epcisQueryService,
            EpcisEventProofService epcisEventProofService,
            PendingEpcisEventService pendingEpcisEventService) {
        this.pendingEpcisEventService = pendingEpcisEventService;
        this.epcisCaptureService = epcisCaptureService;
        this.epcisQueryService = epcisQueryService;
        this.epcisEventProofService = epcisEventProofService;
    }

    void addTo(EpcisEndpoints routes) {
        routes.add("POST", "capture", this::capture);
        routes.add("GET", "capture", this::list);
        routes.add("GET", "capture/*", call -> call.ok(json(find(call.segment(1)))));
        routes.add("POST", "capture/*/runs", call -> handle(call, pendingEpcisEventService::runAgain));
        routes.add("POST", "capture/*/sales", call -> handle(call, pendingEpcisEventService::runAsSales));
        routes.add("POST", "capture/*/dismissals", call -> handle(call, pendingEpcisEventService::dismiss));
        routes.add("POST", "events", call -> {
            try (MemoryWorkSlots.Slot slot = WAITERS.take()) {
                captureOne(call);
            }
        });
        routes.add(
                "GET",
                "events/*/proofs",
                call -> call.list(Optional.of(epcisEventProofService.proofs(call.segment(1)))
                        .filter(all -> !all.isEmpty())
                        .orElseThrow(() -> EpcisException.notFound("event"))));
    }

    private void capture(EpcisCall call) throws IOException {
        EpcisCapture.OnError onError = switch (call.header(BEHAVIOUR)) {
            case "", "rollback" -> EpcisCapture.OnError.ROLLBACK;
            case "proceed" -> EpcisCapture.OnError.PROCEED;
            default -> throw EpcisException.invalid(BEHAVIOUR + " is rollback or proceed.");
        };
        EpcisCapture capture = epcisCaptureService.capture(call.body(), onError);
        call.located(HttpServletResponse.SC_ACCEPTED, "/capture/" + capture.id(), json(capture));
    }

    private void list(EpcisCall call) throws IOException {
        List<EpcisCapture> some = epcisCaptureService.list(call.token(), call.perPage());
        if (some.size() == call.perPage()) {
            call.linkNext(some.getLast().id());
        }
        call.list(some.stream().map(EpcisCaptureEndpoints::json).toList());
    }

    private EpcisCapture find(String id) {
        return epcisCaptureService.find(id).orElseThrow(() -> EpcisException.notFound("capture"));
    }

    private void captureOne(EpcisCall call) throws IOException {
        EpcisCaptureService.OfOneEvent started = epcisCaptureService.captureOne(call.body());
        EpcisCapture capture = awaited(started.capture());
        call.response().setHeader("Link", "<" + EpcisCall.ROOT + "/capture/" + capture.id() + ">; rel=\"monitor\"");
        if (!capture.success()) {
            EpcisEventFault first = capture.errors().getFirst();
            throw new EpcisException(EpcisCall.kind(first), first.detail(), capture.errors());
        }
        if (capture.running()) {
            throw new EpcisException(
                    EpcisException.Kind.NOT_YET,
                    "The event is accepted and not final yet. Send it again to learn the outcome; it counts once.");
        }
        call.response()
                .setHeader(
                        "X-JiTrace-Outcome",
                        "moved=" + capture.moved() + ", waiting=" + capture.waiting() + ", onlyStored="
                                + capture.onlyStored() + ", repeated=" + capture.repeated());
        call.located(
                HttpServletResponse.SC_CREATED,
                "/events/" + EpcisCall.encoded(started.event()),
                new EpcisDocumentWriter(EpcisSyntax.JSON, false, call.now())
                        .asJson(epcisQueryService.justCaptured(started.event()).getLast()));
    }

    private EpcisCapture awaited(EpcisCapture started) {
        EpcisCapture capture = started;
        try {
            for (long polls = WAIT_MAX.dividedBy(POLL); polls > 0 && capture.running(); polls--) {
                Thread.sleep(POLL);
                capture = find(capture.id());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return capture;
    }

    private static JsonObject json(EpcisCapture capture) {
        JsonObjectBuilder json = JsonFactory.object()
                .add("captureID", capture.id())
                .add("createdAt", Instant.ofEpochMilli(capture.createdAt()).toString());
        if (!capture.running()) {
            json.add("finishedAt", Instant.ofEpochMilli(capture.finishedAt()).toString());
        }
        return json.add("running", capture.running())
                .add("success", capture.success())
                .add("captureErrorBehaviour", capture.onError().name().toLowerCase(Locale.ROOT))
                .add("stored", capture.stored())
                .add("moved", capture.moved())
                .add("repeated", capture.repeated())
                .add("waiting", capture.waiting())
                .add("onlyStored", capture.onlyStored())
                .add(
                        "notes",
                        JsonFactory.array(capture.notes().stream()
                                .map(note -> json(note.first())
                                        .add("events", note.events())
                                        .build())
                                .toList()))
                .add("committed", capture.committed())
                .add("errors", EpcisCall.errors(capture.errors()))
                .add(
                        "warnings",
                        JsonFactory.array(capture.warnings().stream()
                                .map(one -> json(one).build())
                                .toList()))
                .build();
    }

    private static JsonObjectBuilder json(EpcisEventFault remark) {
        return JsonFactory.object()
                .add("event", remark.event())
                .add("code", remark.code())
                .add("detail", remark.detail());
    }

    private void handle(EpcisCall call, Predicate<String> work) throws IOException {
        String id = find(call.segment(1)).id();
        if (!work.test(id)) {
            throw new EpcisException(
                    EpcisException.Kind.EXISTS,
                    "The capture is running or has no open events. If you sent them again, the later capture has them.");
        }
        call.located(HttpServletResponse.SC_ACCEPTED, "/capture/" + id, json(find(id)));
    }
}
