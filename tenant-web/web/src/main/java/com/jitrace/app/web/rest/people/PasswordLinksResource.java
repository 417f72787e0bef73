package com.jitrace.app.web.rest.people;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.HelpingWithPasswords;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;

/** Creates links with which users who lost their password can choose a new one: 201 with {@code {"login","page"}}; the link cannot be shown again. */
@Path("password-links")
@Produces("application/json")
@RequestScoped
public class PasswordLinksResource {
    private static final int CREATED = 201;

    @Inject
    private HelpingWithPasswords helping;

    /** For a user of the own organisation. */
    @POST
    @Path("accounts/{id}")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public Response helpColleague(@PathParam("id") String id) {
        return answer(helping.helpColleague(id));
    }

    /** For the only administrator of an organisation. */
    @POST
    @Path("organisations/{id}")
    @Allowed(Role.OPERATOR)
    public Response helpLastAdministrator(@PathParam("id") String id) {
        return answer(helping.helpLastAdministrator(Requests.organisation(id)));
    }

    private static Response answer(HelpingWithPasswords.Help help) {
        if (help instanceof HelpingWithPasswords.NoLink not) {
            if (not.code().equals("team.unknown")) {
                throw Requests.notFound();
            }
            return Answers.refused("NO_LINK", "No link was made", List.of(Answers.Fault.of("account", not.code())));
        }
        HelpingWithPasswords.Link link = (HelpingWithPasswords.Link) help;
        return Response.status(CREATED)
                .entity(JsonFactory.object()
                        .add("login", link.login())
                        .add("page", "/console/password.xhtml?token=" + link.token())
                        .build())
                .build();
    }
}
