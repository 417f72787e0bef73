package com.jitrace.app.web.epcis;

import com.jitrace.app.exchange.epcis.capture.Capture;
import com.jitrace.app.exchange.epcis.capture.CapturingEvents;
import com.jitrace.app.exchange.epcis.capture.HandlingOpenEvents;
import com.jitrace.app.exchange.epcis.capture.ProvingEvents;
import com.jitrace.app.exchange.epcis.format.DocumentWriter;
import com.jitrace.app.exchange.epcis.format.EpcisProblem;
import com.jitrace.app.exchange.epcis.format.EventFault;
import com.jitrace.app.exchange.epcis.format.Syntax;
import com.jitrace.app.exchange.epcis.query.QueryingEvents;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.limit.Slots;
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
public class CaptureRoutes {
    private static final String BEHAVIOUR = "GS1-Capture-Error-Behaviour";
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(40);
    private static final Slots WAITERS = new Slots("single EPCIS events", 32, 1_000);

    private final CapturingEvents capturing;
    private final QueryingEvents querying;
    private final ProvingEvents proving;
    private final HandlingOpenEvents handling;

    @Inject
    CaptureRoutes(
            CapturingEvents capturing, QueryingEvents querying, ProvingEvents proving, HandlingOpenEvents handling) {
        this.handling = handling;
        this.capturing = capturing;
        this.querying = querying;
        this.proving = proving;
    }

    void addTo(EpcisRoutes routes) {
        routes.add("POST", "capture", this::capture);
        routes.add("GET", "capture", this::list);
        routes.add("GET", "capture/*", call -> call.ok(json(find(call.segment(1)))));
        routes.add("POST", "capture/*/runs", call -> handle(call, handling::runAgain));
        routes.add("POST", "capture/*/sales", call -> handle(call, handling::runAsSales));
        routes.add("POST", "capture/*/dismissals", call -> handle(call, handling::dismiss));
        routes.add("POST", "events", call -> {
            try (Slots.Slot slot = WAITERS.take()) {
                captureOne(call);
            }
        });
        routes.add(
                "GET",
                "events/*/proofs",
                call -> call.list(Optional.of(proving.proofs(call.segment(1)))
                        .filter(all -> !all.isEmpty())
                        .orElseThrow(() -> EpcisProblem.notFound("event"))));
    }

    private void capture(EpcisCall call) throws IOException {
        Capture.OnError onError = switch (call.header(BEHAVIOUR)) {
            case "", "rollback" -> Capture.OnError.ROLLBACK;
            case "proceed" -> Capture.OnError.PROCEED;
            default -> throw EpcisProblem.invalid(BEHAVIOUR + " is rollback or proceed.");
        };
        Capture capture = capturing.capture(call.body(), onError);
        call.located(HttpServletResponse.SC_ACCEPTED, "/capture/" + capture.id(), json(capture));
    }

    private void list(EpcisCall call) throws IOException {
        List<Capture> some = capturing.list(call.token(), call.perPage());
        if (some.size() == call.perPage()) {
            call.linkNext(some.getLast().id());
        }
        call.list(some.stream().map(CaptureRoutes::json).toList());
    }

    private Capture find(String id) {
        return capturing.find(id).orElseThrow(() -> EpcisProblem.notFound("capture"));
    }

    private void captureOne(EpcisCall call) throws IOException {
        CapturingEvents.OfOneEvent started = capturing.captureOne(call.body());
        Capture capture = awaited(started.capture());
        call.response().setHeader("Link", "<" + EpcisCall.ROOT + "/capture/" + capture.id() + ">; rel=\"monitor\"");
        if (!capture.success()) {
            EventFault first = capture.errors().getFirst();
            throw new EpcisProblem(EpcisCall.kind(first), first.detail(), capture.errors());
        }
        if (capture.running()) {
            throw new EpcisProblem(
                    EpcisProblem.Kind.NOT_YET,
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
                new DocumentWriter(Syntax.JSON, false, call.now())
                        .asJson(querying.justCaptured(started.event()).getLast()));
    }

    private Capture awaited(Capture started) {
        Capture capture = started;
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

    private static JsonObject json(Capture capture) {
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

    private static JsonObjectBuilder json(EventFault remark) {
        return JsonFactory.object()
                .add("event", remark.event())
                .add("code", remark.code())
                .add("detail", remark.detail());
    }

    private void handle(EpcisCall call, Predicate<String> work) throws IOException {
        String id = find(call.segment(1)).id();
        if (!work.test(id)) {
            throw new EpcisProblem(
                    EpcisProblem.Kind.EXISTS,
                    "The capture is running or has no open events. If you sent them again, the later capture has them.");
        }
        call.located(HttpServletResponse.SC_ACCEPTED, "/capture/" + id, json(find(id)));
    }
}
