package com.jitrace.app.web.rest.people;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.PasswordResetService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Creates links with which users who lost their password can choose a new one. */
@Path("password-links")
@Produces("application/json")
@RequestScoped
public class PasswordLinksResource {
    private static final String PERSON =
            "Needs a session with a sign-in or second factor within the last ten minutes. An API key gets 403.";

    public record PasswordLinkAnswer(
            @Schema(description = "The account's sign-in name")
            String login,

            @Schema(description = "The address at which a new password is chosen; it cannot be shown again")
            SecretText page,

            @Schema(description = "The link works only after a second operator has confirmed it")
            boolean pending) {}

    @Inject
    private PasswordResetService passwordResetService;

    @POST
    @Path("accounts/{id}")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    @Operation(
            operationId = "createPasswordLink",
            summary = "Create a password link for a colleague",
            description = PERSON)
    @APIResponseSchema(value = PasswordLinkAnswer.class, responseCode = "201")
    public Response helpColleague(@PathParam("id") String id) {
        return answer(passwordResetService.helpColleague(id));
    }

    @POST
    @Path("organisations/{id}")
    @Allowed(Role.OPERATOR)
    @Operation(
            operationId = "createAdministratorPasswordLink",
            summary = "Create a password link for an only administrator",
            description = PERSON)
    @APIResponseSchema(value = PasswordLinkAnswer.class, responseCode = "201")
    public Response helpLastAdministrator(@PathParam("id") String id) {
        return answer(passwordResetService.helpLastAdministrator(RequestValidation.organisation(id)));
    }

    @POST
    @Path("organisations/{id}/confirmations")
    @Allowed(Role.OPERATOR)
    @Operation(operationId = "confirmPasswordLink", summary = "Confirm another operator's link", description = PERSON)
    @APIResponse(responseCode = "204", description = "The link works now")
    public Response confirm(@PathParam("id") String id) {
        return passwordResetService
                .confirm(id)
                .map(code -> RestResponses.refused(
                        "NO_LINK", "No link was confirmed", List.of(RestResponses.Fault.of("account", code))))
                .orElseGet(() -> Response.noContent().build());
    }

    private static Response answer(PasswordResetService.Help help) {
        if (help instanceof PasswordResetService.NoLink not) {
            if (not.code().equals("team.unknown")) {
                throw RequestValidation.notFound();
            }
            return RestResponses.refused(
                    "NO_LINK", "No link was made", List.of(RestResponses.Fault.of("account", not.code())));
        }
        PasswordResetService.Link link = (PasswordResetService.Link) help;
        return Response.status(Response.Status.CREATED)
                .entity(new PasswordLinkAnswer(
                        link.login(), new SecretText(SecretLinkPurpose.PASSWORD.address(link.token())), link.pending()))
                .build();
    }
}
