package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.customer.LicencePlanService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The plans that the operators offer. */
@Path("plans")
@Produces("application/json")
@RequestScoped
@Allowed(Role.OPERATOR)
public class LicencePlansResource {
    @AcceptsFieldsOf(PlanResponse.class)
    public record PlanRequest(
            String name,
            long codes,
            int days,
            @Schema(description = "Text for people") Optional<String> price) {}

    @Inject
    private LicencePlanService licencePlanService;

    @GET
    @Operation(operationId = "listPlans", summary = "List the plans")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER})
    public List<PlanResponse> all() {
        return licencePlanService.all().stream().map(PlanResponse::of).toList();
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "savePlan", summary = "Add a plan, or change the one with this name")
    public List<PlanResponse> save(PlanRequest request) {
        CustomerRequestChecks.require(licencePlanService.save(
                request.name(), request.codes(), request.days(), request.price().orElse("")));
        return all();
    }

    @DELETE
    @Path("{id}")
    @Operation(operationId = "deletePlan", summary = "Delete a plan that no brand has")
    public void delete(@PathParam("id") String id) {
        CustomerRequestChecks.require(licencePlanService.delete(id));
    }
}
