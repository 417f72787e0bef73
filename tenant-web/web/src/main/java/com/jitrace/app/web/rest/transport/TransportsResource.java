package com.jitrace.app.web.rest.transport;

import com.jitrace.app.goods.transport.DriverLinkService;
import com.jitrace.app.goods.transport.ForwarderDetails;
import com.jitrace.app.goods.transport.ShipmentWithoutTransport;
import com.jitrace.app.goods.transport.Transport;
import com.jitrace.app.goods.transport.TransportQueries;
import com.jitrace.app.goods.transport.TransportService;
import com.jitrace.app.goods.transport.Waypoint;
import com.jitrace.app.goods.transport.WaypointService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Transports, for their sender, receiver, brand and forwarder. */
@Path("transports")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class TransportsResource {
    private static final int SHIPMENT_ROWS_MAX = 200;
    private static final String FORWARDER = "The party of a partner, which can then add waypoints";
    private static final String FORWARDER_NAME = "For a forwarder that is no partner";

    @Schema(
            description =
                    "Takes the open shipments that fit each of to, despatch and shipments; at least one is needed")
    public record TransportRequest(
            @Schema(description = "The receiver's party") Optional<String> to,
            @Schema(description = "A despatch number") Optional<String> despatch,

            @Schema(description = "Ids from GET /transports/shipments")
            Optional<List<Long>> shipments,

            @Schema(description = FORWARDER) Optional<String> forwarder,
            @Schema(description = FORWARDER_NAME) Optional<String> forwarderName,
            Optional<String> trackingNumber,
            Optional<Boolean> byAir) {
        private boolean takes(ShipmentWithoutTransport one) {
            return to.map(one.receiver().value()::equals).orElse(true)
                    && despatch.map(one.despatch()::equalsIgnoreCase).orElse(true)
                    && shipments.map(ids -> ids.contains(one.id())).orElse(true);
        }
    }

    @Schema(description = "A field that is left out stays; an empty one is removed")
    @AcceptsFieldsOf(TransportResponse.class)
    public record ForwardingRequest(
            @Schema(description = FORWARDER) Optional<String> forwarder,
            @Schema(description = FORWARDER_NAME) Optional<String> forwarderName,
            Optional<String> trackingNumber,
            Optional<Boolean> byAir) {
        /** Either of the first two fields replaces the forwarder. */
        private ForwarderDetails over(Transport present) {
            boolean same = forwarder.isEmpty() && forwarderName.isEmpty();
            return new ForwarderDetails(
                    same ? present.forwarder() : new PartyId(forwarder.orElse("")),
                    same && present.forwarder().isEmpty() ? present.forwarderName() : forwarderName.orElse(""),
                    trackingNumber.orElse(present.trackingNumber()),
                    byAir.orElse(present.byAir()));
        }
    }

    public record OpenShipmentAnswer(
            long id, String sender, String receiver, String despatch, long shippedAt, int items) {}

    public record WaypointsRequest(
            @Schema(description = "Up to 1,000, in any order")
            List<PositionRequest> points,

            @Schema(description = PositionRequest.DATUM_OF_REQUEST)
            Optional<String> datum) {}

    public record WaypointAnswer(
            TransportResponse.TransportPosition position,
            long storedAt,
            Waypoint.WaypointSource source,

            @Schema(description = "The distance from a neighbour that the goods cannot have covered, or 0")
            int jumpKm,

            @Schema(description = "Whether the chain has its commitment")
            boolean certified) {
        static WaypointAnswer of(Waypoint point, boolean certified) {
            return new WaypointAnswer(
                    TransportResponse.TransportPosition.of(point.fix()),
                    point.storedAt(),
                    point.source(),
                    point.jumpKm(),
                    certified);
        }
    }

    public record DriverLinkAnswer(
            @Schema(description = "It cannot be shown again")
            SecretText url,

            long expires) {}

    public record TransportWarning(
            String transport,
            String title,
            @Schema(description = "Like 7F3KQ/0-99") List<String> items,
            String detail) {}

    @Inject
    private TransportQueries transportQueries;

    @Inject
    private TransportService transportService;

    @Inject
    private WaypointService waypointService;

    @Inject
    private DriverLinkService driverLinkService;

    @Inject
    private Clock clock;

    @Inject
    private SiteService siteService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
    @Operation(operationId = "listTransports", summary = "List transports, newest first")
    @APIResponseSchema(value = TransportResponse[].class, responseCode = "200")
    public Response all(
            @QueryParam("q") @DefaultValue("") @Parameter(description = "Part of a tracking number or a company's name")
                    String text,
            @QueryParam("open") @Parameter(description = "true for only those on their way") boolean open,
            @BeanParam PageParameters slice) {
        return slice.list(
                TransportQueries.ROWS_MAX,
                offset -> transportQueries.list(text, open, offset),
                one -> TransportResponse.of(one, clock.millis()));
    }

    @GET
    @Path("shipments")
    @Operation(operationId = "listOpenShipments", summary = "List shipments that are in no transport")
    @APIResponseSchema(value = OpenShipmentAnswer[].class, responseCode = "200")
    public Response shipments(@BeanParam PageParameters slice) {
        return slice.list(
                SHIPMENT_ROWS_MAX,
                offset -> transportService.openShipments().stream().skip(offset).toList(),
                one -> new OpenShipmentAnswer(
                        one.id(),
                        one.sender().value(),
                        one.receiver().value(),
                        one.despatch(),
                        one.shippedAt(),
                        one.items()));
    }

    @GET
    @Path("warnings")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
    @Operation(operationId = "listTransportWarnings", summary = "List deliveries with an implausible way")
    public List<TransportWarning> warnings(@BeanParam ResponseLanguage language) {
        Texts texts = Texts.in(language.chosen());
        return transportQueries.incoming().stream()
                .map(one -> new TransportWarning(
                        one.transport().id(),
                        one.transport().title(),
                        one.goods().stretches().stream()
                                .map(some -> some.ref() + "/" + some.first() + "-" + some.last())
                                .toList(),
                        String.join(" ", one.transport().warnings(texts))))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "openTransport", summary = "Put shipments into a transport", description = """
            Each pair of sender and receiver gets one.

            | field | meaning |
            |---|---|
            | `to`, `despatch`, `shipments` | which shipments: all to a party, those of a \
            [despatch](/manual/docs/trace/despatches.md), or ids from `GET /transports/shipments` |
            | `forwarder` | a partner's party, usually of the kind *Forwarder*; it can then add waypoints and make \
            the driver's link |
            | `forwarderName` | the name of a forwarder that is no partner |
            | `byAir` | part of the way is flown, or by high-speed train |\
            """)
    @RequestBody(content = @Content(example = """
            {"despatch": "80012345", "forwarderName": "Nordfracht", "trackingNumber": "TR-4711"}
            """))
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response open(TransportRequest request) {
        if (request.to().isEmpty()
                && request.despatch().isEmpty()
                && request.shipments().isEmpty()) {
            throw RequestValidation.missing("to");
        }
        return ListChangeResponse.of(transportService.open(
                request::takes,
                new ForwarderDetails(
                        new PartyId(request.forwarder().orElse("")),
                        request.forwarderName().orElse(""),
                        request.trackingNumber().orElse(""),
                        request.byAir().orElse(false))));
    }

    @GET
    @Path("{id}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
    @Operation(operationId = "getTransport", summary = "Get a transport with its last position")
    public TransportResponse one(@PathParam("id") String id) {
        return TransportResponse.of(transportQueries.find(id).orElseThrow(RequestValidation::notFound), clock.millis());
    }

    @POST
    @Path("{id}")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "changeTransport", summary = "Change forwarder or tracking number")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response change(@PathParam("id") String id, ForwardingRequest request) {
        return ListChangeResponse.of(transportQueries
                .find(id)
                .flatMap(found -> transportService.change(id, request.over(found.transport())))
                .orElseThrow(RequestValidation::notFound));
    }

    @POST
    @Path("{id}/endings")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "endTransport", summary = "End a transport without a receipt")
    public void end(@PathParam("id") String id) {
        if (!transportService.end(id)) {
            throw RequestValidation.notFound();
        }
    }

    @POST
    @Path("{id}/links")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "createDriverLink",
            summary = "Make the driver's link",
            description = "It replaces the earlier one.")
    public DriverLinkAnswer link(@PathParam("id") String id) {
        return driverLinkService
                .create(id)
                .map(link -> new DriverLinkAnswer(link.url(), link.expires()))
                .orElseThrow(RequestValidation::notFound);
    }

    @GET
    @Path("{id}/waypoints")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
    @Operation(operationId = "listWaypoints", summary = "List waypoints as they arrived")
    @APIResponseSchema(value = WaypointAnswer[].class, responseCode = "200")
    public Response waypoints(@PathParam("id") String id, @BeanParam PageParameters slice) {
        return slice.list(
                TransportQueries.WAYPOINT_ROWS_MAX,
                offset -> transportQueries.places(id, offset).orElseThrow(RequestValidation::notFound),
                one -> WaypointAnswer.of(one.getKey(), one.getValue()));
    }

    @POST
    @Path("{id}/waypoints")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "addWaypoints", summary = "Add positions", description = """
            Good points are stored even if others are refused.

            Positions are WGS 84. For a Chinese tracker, add `"datum": "GCJ02"` to the request or to a point; it is \
            converted on arrival. The time may also be called `timestamp`; without an offset it is in your time \
            zone. One point of a request may lack it, and then counts as taken now.

            A bad point is refused, and the others of its request are stored:

            | code | cause |
            |---|---|
            | `waypoint.range`, `waypoint.no-fix` | the position is not on the earth, or is 0, 0 |
            | `waypoint.no-position`, `waypoint.time-form` | its position or time cannot be read |
            | `waypoint.no-time` | several points of the request have no time |
            | `waypoint.datum` | its coordinate system is neither WGS 84 nor GCJ-02 |
            | `waypoint.accuracy` | it is less exact than 10 km |
            | `waypoint.future`, `waypoint.early` | its time is over 5 minutes ahead, or over 12 hours before the \
            shipment |
            | `transport.ended` | it was taken after the end, or came too late |\
            """)
    @RequestBody(content = @Content(example = """
            {"points": [{"latitude": 52.3759, "longitude": 9.732, "accuracy": 15,
            "at": "2027-03-02T14:05:00+01:00"}]}
            """))
    @APIResponseSchema(value = WaypointsAddedResponse.class, responseCode = "200")
    public Response add(
            @PathParam("id") String id,
            WaypointsRequest request,
            @BeanParam ResponseLanguage language,
            @Context HttpHeaders headers) {
        Waypoint.WaypointSource source = "app".equals(headers.getHeaderString("X-JiTrace"))
                ? Waypoint.WaypointSource.APP
                : Waypoint.WaypointSource.REST;
        return WaypointsAddedResponse.of(
                waypointService
                        .add(
                                id,
                                PositionRequest.read(
                                        request.points(), request.datum(), siteService.zone(), clock.millis()),
                                source)
                        .orElseThrow(RequestValidation::notFound),
                language);
    }
}
