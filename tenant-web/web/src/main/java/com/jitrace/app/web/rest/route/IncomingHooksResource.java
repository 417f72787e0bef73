package com.jitrace.app.web.rest.route;

import com.jitrace.app.exchange.route.run.IncomingHookService;
import com.jitrace.app.web.rest.OpenToUnknownFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Where other systems post to a route. The route's secret or the sender's signature replaces an API key. */
@Path("hooks")
@Produces("application/json")
@RequestScoped
@OpenToUnknownFields
public class IncomingHooksResource {
    private static final int RETRY_AFTER_SECONDS = 60;

    @Inject
    private IncomingHookService incomingHookService;

    @POST
    @Path("{organisation}/{route}")
    @Consumes({
        "application/json",
        "application/ld+json",
        "application/xml",
        "text/xml",
        "application/x-sap.idoc",
        "text/csv",
        "application/octet-stream",
        RequestValidation.WORKBOOK,
        RequestValidation.BINARY_WORKBOOK
    })
    @Operation(
            operationId = "callHook",
            summary = "Post a file or a message to a route",
            description =
                    "With the secret in the header X-JiTrace-Secret or as a Basic password, or the sender's own signature. Each document gets a receipt, which may say FAILED.")
    @APIResponseSchema(value = RouteReceiptResponse[].class, responseCode = "200")
    public Response call(
            @PathParam("organisation") String organisation,
            @PathParam("route") String route,
            @Context HttpHeaders sent,
            byte[] body) {
        Map<String, String> headers = new HashMap<>();
        sent.getRequestHeaders()
                .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), String.join(", ", values)));
        headers.remove("cookie");
        return switch (incomingHookService.receive(
                RequestValidation.organisation(organisation), route, headers, body)) {
            case IncomingHookService.Taken taken ->
                Response.ok(taken.receipts().stream()
                                .map(RouteReceiptResponse::of)
                                .toList())
                        .build();
            case IncomingHookService.UnknownCaller unknown ->
                RestExceptionMapper.response(new Problem(
                        404, "NO_HOOK", "No such hook", "The address, the secret or the signature is wrong."));
            case IncomingHookService.NotNow later ->
                Response.fromResponse(RestExceptionMapper.response(new Problem(
                                503,
                                "ROUTE_UNAVAILABLE",
                                "Send it again later",
                                later.why().sentence().english())))
                        .header("Retry-After", RETRY_AFTER_SECONDS)
                        .build();
        };
    }
}
