package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.assembly.MaterialMeasureUnitService;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The products that are booked in by lot, with their units. */
@Path("materials")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class MaterialsResource {
    public record UnitOfMaterial(
            @Schema(description = "The product's id") String product, MaterialMeasureUnit unit) {}

    @Inject
    private MaterialMeasureUnitService materialMeasureUnitService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    @Operation(operationId = "listMaterials", summary = "List materials and their units")
    public List<UnitOfMaterial> all() {
        return materialMeasureUnitService.all().stream()
                .map(one -> new UnitOfMaterial(one.product().value(), one.unit()))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @Operation(
            operationId = "setMaterialUnit",
            summary = "Set a material's unit",
            description = "Before it has a lot or is on a bill.")
    @APIResponse(responseCode = "204", description = "Stored")
    public Response set(UnitOfMaterial request) {
        List<FieldFault> faults = materialMeasureUnitService.setUnit(new ProductId(request.product()), request.unit());
        return faults.isEmpty() ? Response.noContent().build() : ListChangeResponse.refused(faults);
    }
}
