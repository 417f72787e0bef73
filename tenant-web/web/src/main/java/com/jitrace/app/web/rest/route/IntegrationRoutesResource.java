package com.jitrace.app.web.rest.route;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteControlService;
import com.jitrace.app.exchange.route.IntegrationRouteField;
import com.jitrace.app.exchange.route.IntegrationRouteForm;
import com.jitrace.app.exchange.route.IntegrationRouteService;
import com.jitrace.app.exchange.route.RouteTransportKind;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The routes of the signed-in administrator's organisation. */
@Path("routes")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class IntegrationRoutesResource {
    @AcceptsFieldsOf(RouteAnswer.class)
    public record RouteRequest(
            @Schema(description = "Of the route to change") Optional<String> id,
            String name,
            String connector,
            RouteTransportKind place,

            @Schema(description = "The id of one of the caller's API keys; without it a new key is made")
            Optional<String> key,

            Optional<Integer> everyMinutes,

            @Schema(description = "A secret that is left out stays, unless the address changes")
            Optional<Map<String, String>> settings) {}

    public record SavedRoute(String id) {}

    public record RouteAnswer(
            String id,
            String name,
            String connector,
            RouteTransportKind place,

            @Schema(description = "A folder below the data folder, the path of the hook, or the other server")
            String address,

            String key,
            int everyMinutes,
            @Schema(description = "Without the secrets") Map<String, String> settings,
            boolean paused,
            @Schema(description = "0 before the first run") long ranAt,
            long dueAt,
            @Schema(description = "Of the last run") List<RouteFaultResponse> faults) {}

    public record RouteSettingAnswer(String id, String label, boolean required, boolean secret, List<String> choices) {
        static RouteSettingAnswer of(IntegrationRouteField field) {
            return new RouteSettingAnswer(
                    field.id(), field.label().english(), field.required(), field.isSecret(), field.choices());
        }
    }

    public record RouteKindAnswer(
            String connector, RouteTransportKind place, String name, List<RouteSettingAnswer> settings) {}

    @Inject
    private IntegrationRouteControlService integrationRouteControlService;

    @Inject
    private IntegrationRouteService integrationRouteService;

    @GET
    @Path("kinds")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "listRouteKinds", summary = "List the connectors with their places and settings")
    public List<RouteKindAnswer> kinds() {
        return integrationRouteControlService.kinds().stream()
                .map(kind -> new RouteKindAnswer(
                        kind.connector(),
                        kind.place(),
                        kind.name().english(),
                        kind.fields().stream().map(RouteSettingAnswer::of).toList()))
                .toList();
    }

    @GET
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "listRoutes", summary = "List routes")
    public List<RouteAnswer> all() {
        return integrationRouteControlService.all().stream().map(this::answer).toList();
    }

    @POST
    @Consumes("application/json")
    @Operation(
            operationId = "writeRoute",
            summary = "Add or change a route",
            description = "It needs the scope ALL, because it gives the route the rights of another key.")
    @RequestBody(content = @Content(example = """
            {"name": "ERP", "connector": "tryton", "place": "HTTP", "everyMinutes": 5,
            "settings": {"address": "https://erp.example.com/main", "login": "jitrace", "password": "secret"}}
            """))
    @APIResponseSchema(value = SavedRoute.class, responseCode = "200")
    public Response write(RouteRequest route) {
        IntegrationRouteForm form = new IntegrationRouteForm(
                route.name(),
                route.connector(),
                route.place().name(),
                route.key().orElse(""),
                route.everyMinutes().orElse(IntegrationRouteForm.USUAL_MINUTES),
                route.settings().orElse(Map.of()));
        return switch (integrationRouteService.save(route.id().orElse(""), form)) {
            case IntegrationRouteService.Saved saved ->
                Response.ok(new SavedRoute(saved.id())).build();
            case IntegrationRouteService.NotSaved not ->
                RestResponses.refused(
                        "NOT_STORED",
                        "The route was not saved",
                        not.faults().stream()
                                .map(fault -> RestResponses.Fault.of(
                                        fault.field(),
                                        fault.code(),
                                        fault.why().arguments().toArray()))
                                .toList());
        };
    }

    @GET
    @Path("{id}")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "getRoute", summary = "Read a route")
    public RouteAnswer one(@PathParam("id") String id) {
        return integrationRouteControlService.find(id).map(this::answer).orElseThrow(RequestValidation::notFound);
    }

    @DELETE
    @Path("{id}")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "deleteRoute", summary = "Delete a route with its receipts and orders")
    public void delete(@PathParam("id") String id) {
        found(integrationRouteControlService.delete(id));
    }

    @POST
    @Path("{id}/runs")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "runRoute", summary = "Run a route now, and end its pause")
    public void run(@PathParam("id") String id) {
        found(integrationRouteControlService.runNow(id));
    }

    @POST
    @Path("{id}/pauses")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "pauseRoute", summary = "Pause a route")
    public void pause(@PathParam("id") String id) {
        found(integrationRouteControlService.pause(id));
    }

    @GET
    @Path("{id}/receipts")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(
            operationId = "listRouteReceipts",
            summary = "List a route's receipts, the newest first",
            description = """
            | state | meaning |
            |---|---|
            | `PENDING` | The document passed its checks and is waiting for the chain. |
            | `RECORDED` | It is final on the chain. The receipt lists anything that was skipped, and the warnings \
            of packs and EPCIS. |
            | `ACCEPTED` | It is an order, and now appears under *Shop orders*. |
            | `WAITING` | Some of its EPCIS events [wait](/manual/docs/integrate/epcis.md#events-that-wait). The \
            receipt counts them, and follows them at each run. |
            | `SKIPPED` | It contains no goods with codes, or is an order that needs no packing. |
            | `FAILED` | The receipt lists the errors; for a table, with line, column and value. |
            | `QUEUED` | The next run will take it. |
            | `SENT` | An outgoing file was delivered. |\
            """)
    @APIResponseSchema(value = RouteReceiptResponse[].class, responseCode = "200")
    public Response receipts(@PathParam("id") String id, @BeanParam PageParameters slice) {
        found(integrationRouteControlService.find(id).isPresent());
        return slice.list(
                ListQuery.PAGE_ROWS_MAX,
                offset -> integrationRouteControlService
                        .receipts(id, false, ListQuery.skipping(offset))
                        .rows(),
                RouteReceiptResponse::of);
    }

    @POST
    @Path("receipts/{id}/retries")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "retryRouteDocument", summary = "Try a failed or skipped delivery or order again")
    public void retry(@PathParam("id") String id) {
        found(integrationRouteControlService.retry(id));
    }

    private static void found(boolean found) {
        if (!found) {
            throw RequestValidation.notFound();
        }
    }

    private RouteAnswer answer(IntegrationRoute route) {
        IntegrationRoute.RunState state = route.state();
        return new RouteAnswer(
                route.id(),
                route.name(),
                route.connector(),
                route.place(),
                integrationRouteControlService.address(route),
                route.key(),
                route.everyMinutes(),
                route.settings(),
                state.paused(),
                state.ranAt(),
                state.dueAt(),
                RouteFaultResponse.of(state.faults()));
    }
}
