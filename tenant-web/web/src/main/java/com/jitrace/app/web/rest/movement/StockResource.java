package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.custody.GoodsInCustodyService;
import com.jitrace.app.goods.delivery.DeliveryReceiptService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Goods that this organisation holds, expects and has sent; units by id or SSCC. */
@Path("")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
public class StockResource {
    public record Stock(List<ItemRange> stock, List<ItemRange> incoming, List<ItemRange> underWay) {}

    @Schema(description = "A case or pallet")
    public record UnitAnswer(
            String unit,
            String sscc,
            @Schema(description = "The party that holds it") String custodian,

            @Schema(description = "The party that it is on its way to, or empty")
            String addressee,

            @Schema(description = "The unit that it is in, or empty")
            String inside,

            int items,
            List<ItemRange> contents,
            @Schema(description = "The units in it") List<String> units,
            List<UnitStep> journey) {}

    public record UnitStep(
            String act,
            String by,
            String to,
            String region,
            @Schema(description = "Milliseconds since 1970") long time,

            @Schema(description = "Its position in the chain's log")
            long entry) {}

    public record StoredDiscrepancy(
            String kind,
            String subject,
            int items,
            String decided,
            @Schema(description = "Milliseconds since 1970") long time) {}

    @Inject
    private GoodsInCustodyService goodsInCustodyService;

    @Inject
    private DeliveryReceiptService deliveryReceiptService;

    @GET
    @Path("stock")
    @Operation(
            operationId = "getStock",
            summary = "List goods in stock, incoming and under way",
            description = "Each list has up to 500 rows. For filters, see /goods.")
    @APIResponseSchema(value = Stock.class, responseCode = "200")
    public Response stock(@BeanParam PageParameters slice) {
        int rowsMax = GoodsInCustodyService.ROWS_MAX;
        Stock all = new Stock(
                ItemRange.of(slice.read(rowsMax, goodsInCustodyService::stock)),
                ItemRange.of(slice.read(rowsMax, goodsInCustodyService::incoming)),
                slice.read(rowsMax, goodsInCustodyService::underWay).stream()
                        .map(ItemRange::underWay)
                        .toList());
        int longest = Math.max(
                all.stock().size(),
                Math.max(all.incoming().size(), all.underWay().size()));
        return slice.answer(rowsMax, all, longest);
    }

    @GET
    @Path("units/{id}")
    @Operation(operationId = "getUnit", summary = "Get a case or pallet")
    public UnitAnswer unit(@Parameter(description = "Its id or SSCC") @PathParam("id") String id) {
        GoodsInCustodyService.UnitView view = goodsInCustodyService.unit(id).orElseThrow(RequestValidation::notFound);
        return new UnitAnswer(
                view.unit().id(),
                view.sscc(),
                view.unit().custody().custodian().value(),
                view.unit().custody().addressee().value(),
                view.unit().inside(),
                view.count(),
                ItemRange.of(view.contents()),
                view.units(),
                view.journey().stream()
                        .map(step -> new UnitStep(
                                step.act(),
                                step.author().value(),
                                step.toParty().value(),
                                view.region(step),
                                step.blockTime(),
                                step.leafIndex()))
                        .toList());
    }

    @GET
    @Path("receipts/discrepancies")
    @Operation(operationId = "listDiscrepancies", summary = "List differences found in deliveries")
    @APIResponseSchema(value = StoredDiscrepancy[].class, responseCode = "200")
    public Response discrepancies(@BeanParam PageParameters slice) {
        return slice.list(
                DeliveryReceiptService.DISCREPANCIES_MAX,
                deliveryReceiptService::discrepancies,
                one -> new StoredDiscrepancy(one.kind(), one.subject(), one.items(), one.decided(), one.createdAt()));
    }
}
