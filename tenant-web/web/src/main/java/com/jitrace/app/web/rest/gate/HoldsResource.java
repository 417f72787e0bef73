package com.jitrace.app.web.rest.gate;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.receiving.HoldingParts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

/** Parts that must not be used until the hold is lifted. */
@Path("holds")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class HoldsResource {
    @Inject
    private HoldingParts holding;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public JsonArray all() {
        JsonArrayBuilder all = JsonFactory.array();
        holding.inForce()
                .forEach(hold -> all.add(JsonFactory.object()
                        .add("id", hold.id())
                        .add("scope", hold.target().scope())
                        .add("target", hold.target().target())
                        .add("first", hold.target().first())
                        .add("last", hold.target().last())
                        .add("reason", hold.reason())
                        .add("by", hold.placedByName())
                        .add("at", hold.placedAt())));
        return all.build();
    }

    /** {@code {"lot":id,"reason"}} or {@code {"batch","first","last","reason"}}. */
    @POST
    @NeedsScope(Scope.CAPTURE)
    public JsonObject hold(JsonObject request) {
        PartHold.Target target = request.containsKey("lot")
                ? PartHold.Target.ofLot(Requests.text(request, "lot"))
                : PartHold.Target.ofItems(
                        Requests.text(request, "batch"),
                        Requests.whole(request, "first"),
                        Requests.whole(request, "last"));
        return JsonFactory.object()
                .add(
                        "hold",
                        holding.hold(target, Requests.text(request, "reason"))
                                .orElseThrow(() -> Requests.refuse(
                                        "HOLD",
                                        "A hold names a lot, or items of a batch, and has a reason of 1 to "
                                                + HoldingParts.REASON_CHARACTERS_MAX + " characters.")))
                .build();
    }

    /** Lifts a hold; only for an administrator who did not place it. */
    @POST
    @Path("{id}/lifts")
    @Allowed(Role.BRAND_ADMIN)
    @NeedsScope(Scope.CAPTURE)
    public Response lift(@PathParam("id") String id) {
        if (!holding.lift(id)) {
            throw Requests.notFound();
        }
        return Response.noContent().build();
    }
}
