package com.jitrace.app.web.rest.people;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Invitations;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestProblems;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;

/** Opens an account with the token of an invitation's link. */
@Path("invitations")
@Produces("application/json")
@RequestScoped
public class InvitationsResource {
    private static final int CREATED = 201;
    private static final int TOO_MANY = 429;

    @Inject
    private Invitations invitations;

    @Inject
    private AnonymousRateLimits strangers;

    @Inject
    private HttpServletRequest http;

    /** {@code {"token","password"}}. */
    @POST
    @Path("acceptances")
    @Consumes("application/json")
    public Response accept(JsonObject request) {
        long wait = strangers.useLink(ClientAddress.of(http));
        if (wait > 0) {
            return RestProblems.response(
                    new Problem(TOO_MANY, "TOO_MANY", "Too many tries", "Wait " + wait + " seconds, then try again."));
        }
        Invitations.Acceptance outcome =
                invitations.accept(Requests.text(request, "token"), Requests.text(request, "password"));
        if (outcome instanceof Invitations.NotJoined not) {
            return Answers.refused(
                    "NOT_JOINED", "Nothing was opened", List.of(Answers.Fault.of("invitation", not.code())));
        }
        return Response.status(CREATED)
                .entity(JsonFactory.object()
                        .add("login", ((Invitations.Joined) outcome).login())
                        .build())
                .build();
    }
}
