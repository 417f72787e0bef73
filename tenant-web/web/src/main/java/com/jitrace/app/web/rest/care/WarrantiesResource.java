package com.jitrace.app.web.rest.care;

import com.jitrace.app.consumer.service.WarrantyService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The warranties with which the signed-in brand's products are sold. */
@Path("warranties")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class WarrantiesResource {
    public record ProductWarranty(
            String product,
            @Schema(description = "0 for none") int months,
            Optional<String> terms) {}

    @Inject
    private WarrantyService warrantyService;

    @GET
    @Operation(operationId = "listWarranties", summary = "List the warranties of products")
    public List<ProductWarranty> all() {
        return warrantyService.all().stream()
                .map(one -> new ProductWarranty(one.product().value(), one.months(), Optional.of(one.terms())))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @Operation(
            operationId = "setWarranty",
            summary = "Set a product's warranty",
            description = "Items keep the warranty with which they were sold.")
    public void set(ProductWarranty request) {
        AfterSalesRefusalResponses.requireDone(warrantyService.offer(
                new ProductId(request.product()),
                request.months(),
                request.terms().orElse("")));
    }
}
