package com.jitrace.app.web.rest.operator;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.web.rest.MailField;
import com.jitrace.app.governance.Admission;
import com.jitrace.app.governance.Application;
import com.jitrace.app.governance.Applying;
import com.jitrace.app.governance.BrandRequest;
import com.jitrace.app.governance.FollowingApplication;
import com.jitrace.app.governance.JudgingApplications;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestProblems;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;

/** Applications of brands for admission, and the operators' decisions about them. */
@Path("applications")
@Produces("application/json")
@RequestScoped
public class ApplicationsResource {
    private static final long NUMBER_MAX = 9_007_199_254_740_991L;
    private static final int TOO_MANY = 429;
    private static final int CREATED = 201;

    @Inject
    private Applying applying;

    @Inject
    private FollowingApplication following;

    @Inject
    private JudgingApplications judging;

    @Inject
    private AnonymousRateLimits strangers;

    @Inject
    private HttpServletRequest http;

    /**
     * Without sign-in: {@code {"legalName","displayName","domain","prefixes":"9506000","contact","login","codes"}}; a few in a quarter of an hour
     * for each address prefix. The answer has the address of the applicant's page, whose key cannot be shown again.
     */
    @POST
    @Consumes("application/json")
    public Response apply(JsonObject request) {
        long wait = strangers.apply(ClientAddress.of(http));
        if (wait > 0) {
            throw new WebApplicationException(RestProblems.response(new Problem(
                    TOO_MANY, "TOO_MANY", "Too many applications", "Wait " + wait + " seconds, then try again.")));
        }
        Applying.Outcome outcome = applying.apply(
                new BrandRequest(
                        Requests.text(request, "legalName"),
                        Requests.text(request, "displayName"),
                        Requests.text(request, "domain"),
                        Requests.text(request, "prefixes"),
                        Requests.text(request, "contact"),
                        Requests.text(request, "login"),
                        Requests.longWhole(request, "codes", NUMBER_MAX)),
                MailField.of(request));
        if (outcome instanceof Applying.NotApplied not) {
            return Answers.refused(
                    "NOT_APPLIED",
                    "Nothing was taken",
                    not.codes().stream()
                            .map(code -> Answers.Fault.of("application", code))
                            .toList());
        }
        Applying.Applied applied = (Applying.Applied) outcome;
        return Response.status(CREATED)
                .entity(JsonFactory.object()
                        .add("reference", applied.reference())
                        .add("token", applied.token())
                        .add("key", applied.key())
                        .add("page", "/console/application.xhtml?key=" + applied.key())
                        .build())
                .build();
    }

    /** The progress of the application with this key: {@code {"reference","stage":"RECEIVED","signed":0,"needed":2}}. */
    @GET
    @Path("keys/{key}")
    public JsonObject follow(@PathParam("key") String key) {
        FollowingApplication.Standing standing = following.look(key).orElseThrow(Requests::notFound);
        return JsonFactory.object()
                .add("reference", standing.application().reference())
                .add("stage", standing.stage().name())
                .add("signed", standing.signed())
                .add("needed", standing.needed())
                .build();
    }

    @GET
    @Allowed(Role.OPERATOR)
    public JsonArray all() {
        JsonArrayBuilder rows = JsonFactory.array();
        judging.all().forEach(application -> rows.add(json(application)));
        return rows.build();
    }

    /** Tries to validate the domain now. */
    @POST
    @Path("{id}/checks")
    @Allowed(Role.OPERATOR)
    public JsonObject check(@PathParam("id") String id) {
        return json(judging.check(id).orElseThrow(Requests::notFound)).build();
    }

    /** {@code {"codes":10000,"until":…,"licenceSeen":true}}. */
    @POST
    @Path("{id}/proposals")
    @Consumes("application/json")
    @Allowed(Role.OPERATOR)
    public Response propose(@PathParam("id") String id, JsonObject request) {
        long codes = Requests.longWhole(request, "codes", BrandRequest.CODES_MAX);
        if (codes == 0) {
            throw Requests.refuse("FIELD_FORM", "A licence is for at least one code.");
        }
        return ProposalsResource.answer(judging.propose(
                id,
                new Admission.Grant(codes, Requests.longWhole(request, "until", NUMBER_MAX)),
                request.getBoolean("licenceSeen", false)));
    }

    @POST
    @Path("{id}/declines")
    @Allowed(Role.OPERATOR)
    public Response decline(@PathParam("id") String id) {
        if (!judging.decline(id)) {
            throw Requests.notFound();
        }
        return Response.noContent().build();
    }

    private static JsonObjectBuilder json(Application application) {
        return JsonFactory.object()
                .add("id", application.id())
                .add("reference", application.reference())
                .add("legalName", application.legalName())
                .add("displayName", application.displayName())
                .add("domain", application.domain())
                .add("prefixes", application.prefixes())
                .add("codes", application.codes())
                .add("state", application.state().name())
                .add("provedBy", application.provedBy())
                .add("provedAt", application.provedAt());
    }
}
