package com.jitrace.app.web.rest.movement;

import com.jitrace.app.web.rest.Remarks;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.goods.delivery.DeliveryComparison;
import com.jitrace.app.goods.delivery.ReceivingGoods;
import com.jitrace.app.goods.movement.CorrectRecord;
import com.jitrace.app.goods.movement.PackGoods;
import com.jitrace.app.goods.movement.ReceiveGoods;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.ReleaseGoods;
import com.jitrace.app.goods.movement.ReturnGoods;
import com.jitrace.app.goods.movement.SellGoods;
import com.jitrace.app.goods.movement.ShipGoods;
import com.jitrace.app.goods.movement.UnpackGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.NamingRefusedCodes;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Movements of items. Every request names its items as {@code "codes":[…]} or {@code "batch","first","last"}, and the place as {@code "region"} (ISO
 * 3166-2) and {@code "city"}.
 */
@Path("")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class MovementsResource {
    @Inject
    private RecordingMovements movements;

    @Inject
    private Clock clock;

    @Inject
    private ReceivingGoods receiving;

    @Inject
    private NamingRefusedCodes naming;

    @Context
    @SuppressWarnings("NullAway.Init")
    private UriInfo address;

    @POST
    @Path("releases")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Response release(JsonObject request) {
        Optional<String> lot = Requests.optionalText(request, "lot");
        return remarked(
                request,
                recorded(
                        request,
                        movements.record(new ReleaseGoods(Requests.selection(request), lot, Requests.where(request)))),
                "lot");
    }

    /** {@code "to"} is the party id of the addressee (GET /partners). */
    @POST
    @Path("shipments")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public Response ship(JsonObject request) {
        return remarked(
                request,
                recorded(
                        request,
                        movements.record(new ShipGoods(
                                Requests.selection(request), Requests.text(request, "to"), Requests.where(request)))),
                "to");
    }

    /**
     * With {@code "count":true}, the codes are a count of the delivery: expected pieces are received and differences are stored. {@code "damaged"}
     * and {@code "missing"} name pieces to be reported to the sender: codes, units, or items like {@code "7F3KQ 4-9"}, counted from 0.
     */
    @POST
    @Path("receipts")
    public Response receive(JsonObject request) {
        if (request.containsKey("count")) {
            return remarked(
                    request,
                    received(
                            request,
                            receiving.receive(
                                    new ReceivingGoods.Count(
                                            Requests.texts(request, "codes"),
                                            some(request, "damaged"),
                                            some(request, "missing"),
                                            request.getBoolean("observe", false)),
                                    Requests.where(request))),
                    "count",
                    "damaged",
                    "missing",
                    "observe");
        }
        return remarked(
                request,
                recorded(
                        request,
                        movements.record(new ReceiveGoods(Requests.selection(request), Requests.where(request)))));
    }

    private static List<String> some(JsonObject request, String field) {
        return request.containsKey(field) ? Requests.texts(request, field) : List.of();
    }

    /** 200 instead of 202 when pieces were only reported and nothing is sent to the chain. */
    private Response received(JsonObject request, ReceivingGoods.Receipt receipt) {
        if (receipt instanceof ReceivingGoods.Received received) {
            JsonArrayBuilder submissions = JsonFactory.array();
            received.outboxIds().forEach(submissions::add);
            JsonObject body = JsonFactory.object()
                    .add("submissions", submissions)
                    .add("items", received.items())
                    .add("reported", received.reported())
                    .build();
            return received.outboxIds().isEmpty()
                    ? Response.ok(body).build()
                    : Response.accepted(body)
                            .location(URI.create("/api/v1/submissions/"
                                    + received.outboxIds().get(0)))
                            .build();
        }
        return recorded(request, new Recorded.NotRecorded(((ReceivingGoods.NotReceived) receipt).refusals()));
    }

    /** The place is required, because consumers see the city and region of a sale; {@code "at"} is its time. */
    @POST
    @Path("sales")
    public Response sell(JsonObject request) {
        Selection goods = Requests.selection(request);
        PlaceInput where = Requests.where(request)
                .orElseThrow(() -> Requests.refuse("PLACE", "A sale needs \"region\", for example DE-HH."));
        long now = clock.millis();
        long at = request.containsKey("at") && !request.isNull("at") ? Requests.time(request, "at", now) : now;
        return remarked(
                request, recorded(request, movements.record(new SellGoods(goods, where, Optional.of(at)))), "at");
    }

    /** Compares the scanned pieces with the expected ones; records nothing. */
    @POST
    @Path("receipts/comparisons")
    public JsonObject compare(JsonObject request) {
        DeliveryComparison comparison = receiving.compare(Requests.texts(request, "codes"), some(request, "damaged"));
        JsonArrayBuilder differences = JsonFactory.array();
        comparison
                .differences()
                .forEach(difference -> differences.add(JsonFactory.object()
                        .add("kind", difference.kind().name())
                        .add("subject", difference.subject())
                        .add("items", difference.items())));
        return JsonFactory.object()
                .add("there", comparison.count())
                .add("differences", differences)
                .build();
    }

    @POST
    @Path("returns")
    public Response takeBack(JsonObject request) {
        return remarked(
                request,
                recorded(
                        request,
                        movements.record(new ReturnGoods(Requests.selection(request), Requests.where(request)))));
    }

    /** {@code "into"} names an existing unit; without it a new one is created, with {@code "sscc"} on its label. */
    @POST
    @Path("packings")
    public Response pack(JsonObject request) {
        return remarked(
                request,
                packed(
                        request,
                        movements.record(new PackGoods(
                                Requests.selection(request),
                                Requests.optionalText(request, "into"),
                                Requests.optionalText(request, "sscc"),
                                Requests.where(request)))),
                "into",
                "sscc");
    }

    /** {@code "from"} names the unit that directly contains the items or the inner unit. */
    @POST
    @Path("unpackings")
    public Response unpack(JsonObject request) {
        return remarked(
                request,
                packed(
                        request,
                        movements.record(new UnpackGoods(
                                Requests.selection(request), Requests.text(request, "from"), Requests.where(request)))),
                "from");
    }

    /** {@code "submission"} is the record to be corrected. */
    @POST
    @Path("corrections")
    public Response correct(JsonObject request) {
        return recorded(
                request,
                movements.record(new CorrectRecord(
                        Requests.longWhole(request, "submission", Long.MAX_VALUE), Requests.where(request))));
    }

    private Response packed(JsonObject request, Recorded outcome) {
        if (outcome instanceof Recorded.Waiting waiting) {
            long submission = waiting.outboxIds().getFirst();
            return Response.accepted(JsonFactory.object()
                            .add("unit", waiting.unit().orElseThrow().id())
                            .add("items", waiting.items())
                            .add("submissions", JsonFactory.array().add(submission))
                            .build())
                    .location(URI.create("/api/v1/submissions/" + submission))
                    .build();
        }
        return recorded(request, outcome);
    }

    private Response recorded(JsonObject request, Recorded outcome) {
        return Answers.recorded(
                outcome,
                Requests.language(address),
                outcome instanceof Recorded.NotRecorded refused && request.get("codes") instanceof JsonArray
                        ? naming.among(new Selection.Codes(Requests.texts(request, "codes")), refused.refusals())
                        : Map.of());
    }

    /** @param own the fields of this act beside goods and place */
    private static Response remarked(JsonObject request, Response answer, String... own) {
        List<String> used = new ArrayList<>(List.of(own));
        used.addAll(
                request.containsKey("codes")
                        ? List.of("codes")
                        : request.containsKey("unit") ? List.of("unit") : List.of("batch", "first", "last"));
        used.addAll(request.containsKey("region") ? List.of("region", "city") : List.of());
        return Remarks.ignoring(request, used, answer);
    }
}
