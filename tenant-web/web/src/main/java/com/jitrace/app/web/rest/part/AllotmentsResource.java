package com.jitrace.app.web.rest.part;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.Allotting;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;

/** The number of codes of a part number that each supplier may draw from the signed-in manufacturer's quota. */
@Path("allotments")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class AllotmentsResource {
    @Inject
    private Allotting allotting;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public JsonArray all() {
        JsonArrayBuilder rows = JsonFactory.array();
        allotting
                .all()
                .forEach(row -> rows.add(JsonFactory.object()
                        .add("party", row.party())
                        .add("supplier", row.supplier())
                        .add("product", row.product())
                        .add("part", row.part())
                        .add("granted", row.granted())
                        .add("drawn", row.drawn())));
        return rows.build();
    }

    /** {@code {"party":"the supplier's","product":"…","codes":1000}}: the most codes that the supplier may draw in total. */
    @POST
    @Consumes("application/json")
    @NeedsScope(Scope.CODES)
    public Response grant(JsonObject request) {
        Allotting.Outcome outcome = allotting.grant(
                Requests.text(request, "party"),
                Requests.text(request, "product"),
                Requests.longWhole(request, "codes", Long.MAX_VALUE));
        if (outcome instanceof Allotting.Granted granted) {
            return Response.ok(JsonFactory.object()
                            .add("granted", granted.granted())
                            .add("drawn", granted.drawn())
                            .build())
                    .build();
        }
        Allotting.NotGranted not = (Allotting.NotGranted) outcome;
        if (not.code().equals("part.unknown")) {
            throw Requests.notFound();
        }
        return Answers.refused(
                "NOT_GRANTED", "Nothing was granted", List.of(Answers.Fault.of("", not.code(), not.argument())));
    }
}
