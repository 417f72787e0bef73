package com.jitrace.app.web.rest.gate;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.receiving.DecidedScans;
import com.jitrace.app.supply.receiving.OverridingDecisions;
import com.jitrace.app.supply.receiving.Quarantining;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;

/** One decision of a receiving gate, and later changes of it. */
@Path("scans/{scan}")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class ScansResource {
    @Inject
    private DecidedScans decided;

    @Inject
    private Quarantining aside;

    @Inject
    private OverridingDecisions overriding;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public JsonObject find(@PathParam("scan") String scan) {
        return decided.find(scan)
                .map(ScanJson::of)
                .orElseThrow(Requests::notFound)
                .build();
    }

    /** Quarantines an accepted part later; {@code {"words"}} has the reason. */
    @POST
    @Path("quarantines")
    @NeedsScope(Scope.CAPTURE)
    public JsonObject putAside(@PathParam("scan") String scan, JsonObject request) {
        Quarantining.Aside outcome = aside.putAside(scan, Requests.text(request, "words"));
        if (outcome instanceof Quarantining.Done done) {
            return ScanJson.of(done.scan()).build();
        }
        throw refused(scan, ((Quarantining.NotDone) outcome).code());
    }

    /** Requests that a refused part is let in; {@code {"words"}} has the reason, and an administrator who did not scan it decides. */
    @POST
    @Path("overrides")
    @NeedsScope(Scope.CAPTURE)
    public Response override(@PathParam("scan") String scan, JsonObject request) {
        OverridingDecisions.Asking asking = overriding.ask(scan, Requests.text(request, "words"));
        if (asking instanceof OverridingDecisions.Asked asked) {
            return Response.accepted(JsonFactory.object()
                            .add("approval", asked.approvalId())
                            .build())
                    .location(URI.create("/api/v1/approvals/" + asked.approvalId()))
                    .build();
        }
        throw refused(scan, ((OverridingDecisions.NotAsked) asking).code());
    }

    private static jakarta.ws.rs.WebApplicationException refused(String scan, String code) {
        if (code.equals("receiving.no-scan")) {
            return Requests.notFound();
        }
        return new jakarta.ws.rs.WebApplicationException(
                Answers.refused("NOT_DONE", "Nothing was changed", List.of(Answers.Fault.of(scan, code))));
    }
}
