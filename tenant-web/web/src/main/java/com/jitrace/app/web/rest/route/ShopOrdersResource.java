package com.jitrace.app.web.rest.route;

import com.jitrace.app.exchange.route.order.ShopOrder;
import com.jitrace.app.exchange.route.order.ShopOrderPackingService;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SubmissionAccepted;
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
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** The packing list of the organisation's online shops. Reading it needs the scope CAPTURE too, because links hold codes. */
@Path("shop-orders")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class ShopOrdersResource {
    public record ShopOrderLine(String gtin, String name, int quantity) {}

    public record ShopOrderAnswer(
            String id,
            String route,
            String number,
            ShopOrder.State state,

            @Schema(description = "Empty if the address did not tell it")
            String region,

            List<ShopOrderLine> products,
            List<String> links,
            List<RouteFaultResponse> faults) {
        static ShopOrderAnswer of(ShopOrder order) {
            return new ShopOrderAnswer(
                    order.id(),
                    order.routeId(),
                    order.number(),
                    order.state(),
                    order.region(),
                    order.products().stream()
                            .map(one -> new ShopOrderLine(one.gtin(), one.name(), one.quantity()))
                            .toList(),
                    order.links(),
                    RouteFaultResponse.of(order.faults()));
        }
    }

    public record ShopOrderScan(
            List<String> codes,

            @Schema(description = "Only for an order without one")
            Optional<String> region) {}

    @Inject
    private ShopOrderPackingService shopOrderPackingService;

    @GET
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "listShopOrders", summary = "List the orders that wait for their scan, the oldest first")
    @APIResponseSchema(value = ShopOrderAnswer[].class, responseCode = "200")
    public Response open(
            @QueryParam("number") @Parameter(description = "A part of the order's number") @Nullable String number,
            @BeanParam PageParameters slice) {
        return slice.list(
                ListQuery.PAGE_ROWS_MAX,
                offset -> shopOrderPackingService
                        .page(
                                true,
                                new ListQuery(
                                        number == null ? "" : number, "", false, 1, ListQuery.PAGE_ROWS_MAX, offset))
                        .rows(),
                ShopOrderAnswer::of);
    }

    @GET
    @Path("{id}")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "getShopOrder", summary = "Read a shop's order")
    public ShopOrderAnswer one(@PathParam("id") String id) {
        return shopOrderPackingService.find(id).map(ShopOrderAnswer::of).orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("{id}/scans")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "packShopOrder", summary = "Sell the scanned items of an order")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response pack(@PathParam("id") String id, ShopOrderScan scan) {
        ShopOrder order = shopOrderPackingService.find(id).orElseThrow(RequestValidation::notFound);
        return switch (shopOrderPackingService.pack(
                order.id(),
                new GoodsSelection.Codes(scan.codes()),
                scan.region().orElse(""))) {
            case ShopOrderPackingService.Packed packed -> RestResponses.recorded(packed.sale());
            case ShopOrderPackingService.NotPacked not ->
                RestResponses.refused(
                        "NOT_RECORDED",
                        "Nothing was recorded",
                        not.faults().stream()
                                .map(fault -> new RestResponses.Fault(
                                        fault.value(),
                                        fault.code(),
                                        fault.sentence().english()))
                                .toList());
        };
    }

    @DELETE
    @Path("{id}")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "dismissShopOrder", summary = "Take an open order off the list without a sale")
    public void dismiss(@PathParam("id") String id) {
        if (!shopOrderPackingService.dismiss(id)) {
            throw RequestValidation.notFound();
        }
    }
}
