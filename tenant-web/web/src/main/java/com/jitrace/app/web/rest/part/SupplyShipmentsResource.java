package com.jitrace.app.web.rest.part;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.link.SupplyShipment;
import com.jitrace.app.supply.link.SupplyShipmentListService;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.PageParameters;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The shipments that went to manufacturers under the makers' codes. */
@Path("supply-shipments")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
public class SupplyShipmentsResource {
    public record SupplyShipmentRow(
            String id,
            @Schema(description = "Its name") String manufacturer,
            int items,
            @Schema(description = "Its number, or empty") String despatch,

            @Schema(description = "It ends as SHIPPED, or as FAILED with the goods back in stock")
            SupplyShipment.SupplyStage stage,

            @Schema(description = "With FAILED: why") String failure,
            @Schema(description = "Milliseconds since 1970") long at) {
        static SupplyShipmentRow of(SupplyShipmentListService.ListedSupply listed) {
            SupplyShipment one = listed.shipment();
            return new SupplyShipmentRow(
                    one.getId(),
                    listed.customer(),
                    one.getItemCount(),
                    one.getDespatchNumber().orElse(""),
                    one.getStage(),
                    one.failureIn(Language.ENGLISH).orElse(""),
                    one.getSentAt().toEpochMilli());
        }
    }

    @Inject
    private SupplyShipmentListService supplyShipmentListService;

    @GET
    @Operation(operationId = "listSupplyShipments", summary = "List shipments under the maker's codes, newest first")
    @APIResponseSchema(value = SupplyShipmentRow[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(SupplyShipmentListService.ROWS_MAX, supplyShipmentListService::list, SupplyShipmentRow::of);
    }
}
