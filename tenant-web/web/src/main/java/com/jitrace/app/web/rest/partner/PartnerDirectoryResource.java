package com.jitrace.app.web.rest.partner;

import com.jitrace.app.governance.tier.PartnerDetailsService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Changes a partner's entry in the signed-in brand's directory. */
@Path("partners/{party}/details")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class PartnerDirectoryResource {

    public record PartnerEntryRequest(
            String name,

            @Schema(description = "Those that are left out are erased")
            PartnerDetailsBody details) {}

    @Inject
    private PartnerDetailsService service;

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "changePartnerDetails", summary = "Change a partner's name and details")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response change(@PathParam("party") String party, PartnerEntryRequest request) {
        List<FieldFault> faults = service.change(
                        new PartyId(party), request.name(), request.details().details())
                .orElseThrow(RequestValidation::notFound);
        return faults.isEmpty()
                ? ListChangeResponse.of(new SaveResult.Stored(List.of(party), 0, 1, List.of()))
                : ListChangeResponse.refused(faults);
    }
}
