package com.jitrace.app.web.rest.passport;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.passport.author.PassportWritePermit;
import com.jitrace.app.passport.author.PassportWritePermitService;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.rest.ListChangeResponse;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The fields of the signed-in brand's passports that its partners may write. */
@Path("passport-permits")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class PassportWritePermitsResource {
    public record PermittedFields(
            String party,
            String pack,

            @Schema(description = "Their ids; none ends the permit")
            List<String> fields,

            @Schema(description = "Also for models and lots, and not only for items")
            Optional<Boolean> modelsAndLots) {}

    @Inject
    private PassportWritePermitService passportWritePermitService;

    @GET
    @Operation(operationId = "listPassportPermits", summary = "List what partners may write")
    public List<PermittedFields> all() {
        return passportWritePermitService.all().stream()
                .map(one -> new PermittedFields(
                        one.party().value(), one.pack(), one.fields(), Optional.of(one.modelsAndLots())))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "permitPassportValues", summary = "Set the fields that a partner may write")
    @APIResponse(responseCode = "204", description = "Stored")
    public Response permit(PermittedFields request) {
        List<FieldFault> faults = passportWritePermitService.permit(new PassportWritePermit(
                new PartyId(request.party()),
                request.pack(),
                request.fields(),
                request.modelsAndLots().orElse(false)));
        return faults.isEmpty() ? Response.noContent().build() : ListChangeResponse.refused(faults);
    }
}
