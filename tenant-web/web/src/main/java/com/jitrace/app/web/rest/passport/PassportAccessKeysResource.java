package com.jitrace.app.web.rest.passport;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.passport.grant.PassportAccessKey;
import com.jitrace.app.passport.grant.PassportAccessKeyService;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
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
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The signed-in brand's keys to closed fields of its passports. */
@Path("passport-grants")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class PassportAccessKeysResource {
    public record PassportGrantRequest(
            @Schema(description = "Who gets it") String holder,

            @Schema(description = "AUTHORITY or LEGITIMATE_INTEREST")
            String audience,

            @Schema(description = "A model, lot or item; without it, all passports")
            Optional<String> subject,

            @Schema(description = "How long it is valid") int days) {}

    public record PassportGrantAnswer(
            String id,
            String holder,
            String audience,
            String covers,
            long endsAt,

            @Schema(description = "It opens nothing until an administrator confirms it")
            boolean suspended,

            @Schema(description = "The access key of a new grant; it cannot be shown again")
            Optional<SecretText> token) {
        static PassportGrantAnswer of(PassportAccessKey grant, boolean suspended, Optional<SecretText> token) {
            return new PassportGrantAnswer(
                    grant.getId(),
                    grant.getHolder(),
                    grant.getAudience().name(),
                    grant.getSubjectName(),
                    grant.getEndsAt().toEpochMilli(),
                    suspended,
                    token);
        }
    }

    @Inject
    private PassportAccessKeyService passportAccessKeyService;

    @GET
    @Operation(operationId = "listPassportGrants", summary = "List the grants in force")
    @APIResponseSchema(value = PassportGrantAnswer[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(
                PassportAccessKeyService.ROWS_MAX,
                offset -> passportAccessKeyService.list("", offset),
                grant -> PassportGrantAnswer.of(grant, passportAccessKeyService.isSuspended(grant), Optional.empty()));
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "grantPassportAccess", summary = "Grant access to closed fields")
    @APIResponseSchema(value = PassportGrantAnswer.class, responseCode = "201")
    public Response grant(PassportGrantRequest request) {
        return switch (passportAccessKeyService.grant(
                request.holder(), request.audience(), request.subject().orElse(""), request.days())) {
            case PassportAccessKeyService.Granted granted ->
                Response.status(Response.Status.CREATED)
                        .entity(PassportGrantAnswer.of(
                                granted.grant(), false, Optional.of(new SecretText(granted.key()))))
                        .build();
            case PassportAccessKeyService.NotGranted not -> ListChangeResponse.refused(not.faults());
        };
    }

    @POST
    @Path("{id}/confirmations")
    @Operation(operationId = "confirmPassportGrant", summary = "Take a suspended grant over")
    public void confirm(@PathParam("id") String id) {
        if (!passportAccessKeyService.confirm(id)) {
            throw RequestValidation.notFound();
        }
    }

    @DELETE
    @Path("{id}")
    @Operation(operationId = "revokePassportGrant", summary = "Revoke a grant")
    public void revoke(@PathParam("id") String id) {
        if (!passportAccessKeyService.revoke(id)) {
            throw RequestValidation.notFound();
        }
    }
}
