package com.jitrace.app.web.rest.transport;

import com.jitrace.app.goods.transport.DriverLinkService;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Takes the positions of drivers. The link is sent in the body, because URLs are logged. */
@Path("driver-waypoints")
@Produces("application/json")
@RequestScoped
public class DriverWaypointsResource {
    public record DriverWaypointsRequest(
            @Schema(description = "The end of the driver's link, after its last slash")
            String link,

            @Schema(description = "Up to 1,000; none to ask whether the link works")
            List<PositionRequest> points,

            @Schema(description = PositionRequest.DATUM_OF_REQUEST)
            Optional<String> datum) {}

    @Inject
    private DriverLinkService driverLinkService;

    @Inject
    private Clock clock;

    @POST
    @Consumes("application/json")
    @Operation(operationId = "addDriverWaypoints", summary = "Add positions with a driver's link")
    @APIResponseSchema(value = WaypointsAddedResponse.class, responseCode = "200")
    public Response add(DriverWaypointsRequest request, @BeanParam ResponseLanguage language) {
        return driverLinkService
                .add(
                        request.link(),
                        zone -> PositionRequest.read(request.points(), request.datum(), zone, clock.millis()))
                .map(added -> WaypointsAddedResponse.of(added, language))
                .orElseGet(() -> RestResponses.refused(
                        "LINK_ENDED",
                        "The link has ended",
                        List.of(RestResponses.Fault.of("link", "transport.link-ended"))));
    }
}
