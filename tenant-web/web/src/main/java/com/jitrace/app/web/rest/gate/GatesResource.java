package com.jitrace.app.web.rest.gate;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.decision.ScanRequest;
import com.jitrace.app.supply.gate.GateRequest;
import com.jitrace.app.supply.gate.Sampling;
import com.jitrace.app.supply.receiving.DecidedScans;
import com.jitrace.app.supply.receiving.ListingAside;
import com.jitrace.app.supply.receiving.OpeningGates;
import com.jitrace.app.supply.receiving.ScanningParts;
import com.jitrace.app.supply.receiving.TakingSnapshots;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.HashSet;
import java.util.List;

/** Receiving gates and their scans. */
@Path("gates")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class GatesResource {
    @Inject
    private OpeningGates gates;

    @Inject
    private ScanningParts scanning;

    @Inject
    private DecidedScans decided;

    @Inject
    private TakingSnapshots snapshots;

    @Inject
    private ListingAside aside;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public JsonArray all() {
        JsonArrayBuilder all = JsonFactory.array();
        gates.all().forEach(view -> all.add(json(view)));
        return all.build();
    }

    private static JsonObjectBuilder json(OpeningGates.View view) {
        JsonArrayBuilder products = JsonFactory.array();
        view.products().forEach(products::add);
        return JsonFactory.object()
                .add("id", view.gate().id())
                .add("name", view.gate().name())
                .add("region", view.gate().region())
                .add("site", view.gate().site())
                .add("sampling", view.gate().sampling().plan().name())
                .add("n", view.gate().sampling().n())
                .add("decisions", view.gate().decisions())
                .add("products", products);
    }

    /** {@code {"name","region","site"?,"products":[id…],"sampling"?:"EVERY"|"FIRST","n"?}}. */
    @POST
    @Allowed(Role.BRAND_ADMIN)
    @NeedsScope(Scope.CAPTURE)
    public Response open(JsonObject request) {
        GateRequest wish = new GateRequest(
                Requests.text(request, "name"),
                Requests.text(request, "region"),
                Requests.optionalText(request, "site").orElse(""),
                new HashSet<>(Requests.texts(request, "products")),
                sampling(request));
        OpeningGates.Opening opening = gates.open(wish);
        if (opening instanceof OpeningGates.Opened opened) {
            return Response.created(URI.create("/api/v1/gates/" + opened.gate()))
                    .entity(JsonFactory.object().add("gate", opened.gate()).build())
                    .build();
        }
        String code = ((OpeningGates.NotOpened) opening).code();
        return Answers.refused("GATE", "The gate was not opened", List.of(Answers.Fault.of(wish.name(), code)));
    }

    private static Sampling sampling(JsonObject request) {
        String plan = Requests.optionalText(request, "sampling").orElse("NONE");
        try {
            return plan.equals("NONE")
                    ? Sampling.NOTHING
                    : new Sampling(Sampling.Plan.valueOf(plan), Requests.whole(request, "n"));
        } catch (IllegalArgumentException e) {
            throw Requests.refuse(
                    "SAMPLING",
                    "\"sampling\" is NONE, EVERY or FIRST, and \"n\" a whole number from 1 to " + Sampling.N_MAX + ".");
        }
    }

    @POST
    @Path("{gate}/closings")
    @Allowed(Role.BRAND_ADMIN)
    @NeedsScope(Scope.CAPTURE)
    public Response close(@PathParam("gate") String gate) {
        if (!gates.close(gate)) {
            throw Requests.notFound();
        }
        return Response.noContent().build();
    }

    /** One scan, or up to 100 as {@code "scans":[…]}; the answers have the same order. */
    @POST
    @Path("{gate}/scans")
    @NeedsScope(Scope.CAPTURE)
    public JsonObject scan(@PathParam("gate") String gate, JsonObject request) {
        List<ScanRequest> wishes = ScanJson.wishes(request);
        List<ScanningParts.Answer> answers = scanning.scan(gate, wishes);
        JsonArrayBuilder out = JsonFactory.array();
        for (ScanningParts.Answer answer : answers) {
            out.add(ScanJson.of(answer));
        }
        return JsonFactory.object().add("scans", out).build();
    }

    /** The newest decisions, or older ones with {@code ?before=<place>}. */
    @GET
    @Path("{gate}/scans")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public JsonArray scans(
            @PathParam("gate") String gate,
            @QueryParam("before") @DefaultValue("9007199254740991") long before,
            @QueryParam("rows") @DefaultValue("50") int rows) {
        JsonArrayBuilder all = JsonFactory.array();
        decided.newest(gate, before, Math.max(1, rows))
                .orElseThrow(Requests::notFound)
                .forEach(view -> all.add(ScanJson.of(view)));
        return all.build();
    }

    /** A snapshot with which the gate can work offline for a minute (docs/spec/formats.md). */
    @GET
    @Path("{gate}/snapshot")
    public JsonObject snapshot(@PathParam("gate") String gate, @QueryParam("v") @DefaultValue("1") String version) {
        TakingSnapshots.Snapshot taken = snapshots
                .take(gate, version.equals("2") ? TakingSnapshots.Form.COMPACT : TakingSnapshots.Form.LISTED)
                .orElseThrow(Requests::notFound);
        return JsonFactory.object()
                .add("content", taken.content())
                .add("key", taken.key())
                .add("signature", taken.signature())
                .build();
    }

    /** What the clerk must still fetch, measure or take out of the stock. */
    @GET
    @Path("{gate}/errands")
    public JsonArray errands(@PathParam("gate") String gate) {
        JsonArrayBuilder all = JsonFactory.array();
        aside.errands(gate)
                .orElseThrow(Requests::notFound)
                .forEach(one -> all.add(JsonFactory.object()
                        .add("code", one.label())
                        .add("product", one.origin().part())
                        .add("parts", one.parts())
                        .add("errand", one.errand())));
        return all.build();
    }
}
