package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.goods.catalogue.ProductWithoutGtinService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Products without a GTIN. */
@Path("internal-products")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ProductsWithoutGtinResource {
    public record InternalProductRequest(
            String name,

            @Schema(description = "Your own number for it; no other product may have it")
            Optional<String> sku) {}

    @Inject
    private ProductWithoutGtinService productWithoutGtinService;

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @Operation(
            operationId = "createInternalProduct",
            summary = "Create a product without a GTIN",
            description =
                    "For a part. It gets a number for use within the company, which is its gtin everywhere else; the answer has its id.")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response create(InternalProductRequest request) {
        return ListChangeResponse.of(
                productWithoutGtinService.create(request.name(), request.sku().orElse("")));
    }
}
