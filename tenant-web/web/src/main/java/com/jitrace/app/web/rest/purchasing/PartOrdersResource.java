package com.jitrace.app.web.rest.purchasing;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.supply.purchasing.PartOrder;
import com.jitrace.app.supply.purchasing.PartOrderService;
import com.jitrace.app.supply.purchasing.SupplierUploadLinkService;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Orders of parts: the manufacturer places and cancels them, the supplier answers with a day. */
@Path("part-orders")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PartOrdersResource {
    @AcceptsFieldsOf(PartOrderResponse.class)
    public record PartOrderRequest(
            @Schema(description = "A supplier that has been granted codes of the part number, from /allotments")
            String party,

            @Schema(description = "The part number's id") String product,

            @Schema(
                    description =
                            "Your own number of the order, 1 to 40 characters; unique for supplier and part number")
            String number,

            @Schema(description = "1 to 100,000,000") int pieces,

            @Schema(format = "date", description = "The due day, UTC; from today on, within ten years")
            String due) {}

    public record PlacedPartOrder(String id) {}

    public record PartOrderPromiseRequest(
            @Schema(
                    format = "date",
                    description = "The day that the supplier can keep, UTC; from today on, within ten years")
            String day) {}

    public record PartOrderLink(
            @Schema(description = "It cannot be read again") SecretText url,
            @Schema(description = "Milliseconds since 1970") long expires) {}

    @Inject
    private PartOrderService partOrderService;

    @Inject
    private SupplierUploadLinkService supplierUploadLinkService;

    @Inject
    private BaseUrl base;

    @POST
    @Path("{id}/links")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "createPartOrderLink",
            summary = "Make the link with which a supplier sends its sheets",
            description = "For an open order; it ends the earlier link. The supplier needs no account.")
    public PartOrderLink link(@PathParam("id") String id) {
        return supplierUploadLinkService
                .create(PartOrderId.key(id))
                .map(link -> new PartOrderLink(
                        new SecretText(base.value() + link.path().reveal()), link.expires()))
                .orElseThrow(RequestValidation::notFound);
    }

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(
            operationId = "listPartOrders",
            summary = "List the orders placed with suppliers",
            description = "Late ones first, then the other unfinished ones.")
    @APIResponseSchema(value = PartOrderResponse[].class, responseCode = "200")
    public Response placed(@BeanParam PageParameters slice) {
        return slice.list(PartOrder.ROWS_MAX, partOrderService::list, PartOrderResponse::of);
    }

    @GET
    @Path("received")
    @Allowed(Role.SUPPLIER)
    @Operation(
            operationId = "listReceivedPartOrders",
            summary = "List the orders that a supplier received",
            description = "By manufacturer: late ones first, then the other unfinished ones.")
    @APIResponseSchema(value = PartOrderResponse[].class, responseCode = "200")
    public Response received(@BeanParam PageParameters slice) {
        return slice.list(PartOrder.ROWS_MAX, partOrderService::listReceived, PartOrderResponse::of);
    }

    @POST
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "placePartOrder", summary = "Order parts from a supplier")
    @APIResponseSchema(value = PlacedPartOrder.class, responseCode = "201")
    public Response place(PartOrderRequest request) {
        PartOrder.Key key = new PartOrder.Key(
                new PartyId(request.party()),
                new ProductId(request.product()),
                request.number().strip());
        PartOrderService.Outcome outcome = partOrderService.order(key, request.pieces(), day(request.due(), "due"));
        return outcome == PartOrderService.Outcome.DONE
                ? Response.status(Response.Status.CREATED)
                        .entity(new PlacedPartOrder(PartOrderId.of(key)))
                        .build()
                : RestResponses.refused("NOT_ORDERED", "Nothing was ordered", faults(outcome));
    }

    @POST
    @Path("{id}/cancellations")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "cancelPartOrder", summary = "Cancel what is not delivered of an order")
    @APIResponse(responseCode = "204", description = "Cancelled")
    public Response cancel(@PathParam("id") String id) {
        PartOrder.Key key = PartOrderId.key(id);
        return changed(partOrderService.cancel(key), key, partOrderService::placed);
    }

    @POST
    @Path("{id}/promises")
    @Allowed(Role.SUPPLIER)
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "promisePartOrder",
            summary = "Promise the day of a delivery",
            description = "The due day stays as it was ordered. A later promise replaces the earlier one.")
    @APIResponse(responseCode = "204", description = "Promised")
    public Response promise(@PathParam("id") String id, PartOrderPromiseRequest request) {
        PartOrder.Key key = PartOrderId.key(id);
        return changed(partOrderService.promise(key, day(request.day(), "day")), key, partOrderService::received);
    }

    /** @param own the caller's orders, which tell a finished order from an unknown one */
    private static Response changed(
            PartOrderService.Outcome outcome, PartOrder.Key key, Supplier<List<PartOrder>> own) {
        if (outcome == PartOrderService.Outcome.DONE) {
            return Response.noContent().build();
        }
        if (own.get().stream().noneMatch(order -> order.key().equals(key))) {
            throw RequestValidation.notFound();
        }
        return RestResponses.refused("NOT_DONE", "Nothing was changed", faults(outcome));
    }

    private static List<RestResponses.Fault> faults(PartOrderService.Outcome outcome) {
        return List.of(RestResponses.Fault.of("", "purchasing.not." + outcome));
    }

    private static LocalDate day(String text, String field) {
        try {
            return LocalDate.parse(text);
        } catch (DateTimeParseException unreadable) {
            throw RequestValidation.wrongForm(field, "a day like 2027-01-31");
        }
    }
}
