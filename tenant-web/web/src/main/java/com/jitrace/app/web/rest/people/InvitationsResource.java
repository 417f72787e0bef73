package com.jitrace.app.web.rest.people;

import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Opens an account with the token of an invitation's link. */
@Path("invitations")
@Produces("application/json")
@RequestScoped
public class InvitationsResource {
    private static final int TOO_MANY = 429;

    public record InvitationAcceptance(
            @Schema(description = "Of the invitation's link")
            String token,

            String password) {}

    public record OpenedAccount(
            @Schema(description = "Its sign-in name") String login) {}

    @Inject
    private InvitationService invitationService;

    @Inject
    private AnonymousRateLimits rateLimits;

    @Inject
    private HttpServletRequest http;

    @POST
    @Path("acceptances")
    @Consumes("application/json")
    @Operation(operationId = "acceptInvitation", summary = "Open an account with an invitation")
    @APIResponseSchema(value = OpenedAccount.class, responseCode = "201")
    public Response accept(InvitationAcceptance request) {
        long wait = rateLimits.useLink(ClientAddress.of(http));
        if (wait > 0) {
            return RestExceptionMapper.response(
                    new Problem(TOO_MANY, "TOO_MANY", "Too many tries", "Wait " + wait + " seconds, then try again."));
        }
        InvitationService.Acceptance outcome = invitationService.accept(request.token(), request.password());
        if (outcome instanceof InvitationService.NotJoined not) {
            return RestResponses.refused(
                    "NOT_JOINED", "Nothing was opened", List.of(RestResponses.Fault.of("invitation", not.code())));
        }
        return Response.status(Response.Status.CREATED)
                .entity(new OpenedAccount(((InvitationService.Joined) outcome).login()))
                .build();
    }
}
