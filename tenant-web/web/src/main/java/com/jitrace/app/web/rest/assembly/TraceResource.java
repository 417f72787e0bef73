package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.dossier.MakingDossiers;
import com.jitrace.app.supply.trace.Node;
import com.jitrace.app.supply.trace.Standings;
import com.jitrace.app.supply.trace.Trace;
import com.jitrace.app.supply.trace.TracingParts;
import com.jitrace.app.sync.readmodel.PartUse;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Traces what is built into what. {@code of} is an item (its code, link or name like 7F3KQ/12), a batch (7F3KQ) or a lot (its label or id). The
 * answer has at most 200 stops and 10 levels; stops that this organisation may not see have {@code "sealed":true}. A stop with several items counts
 * them in {@code "states"}; its status, custodian, addressee and place are the values that all have in common, else "".
 */
@Path("trace")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class TraceResource {
    @Inject
    private TracingParts tracing;

    @Inject
    private MakingDossiers packs;

    /** Back to its parts, their makers, lots and records. */
    @GET
    @Path("back")
    public JsonObject back(@QueryParam("of") @Nullable String of) {
        return json(tracing.readBack(named(of)).orElseThrow(Requests::notFound));
    }

    /** Forward to everything that contains it. */
    @GET
    @Path("forward")
    public JsonObject forward(@QueryParam("of") @Nullable String of) {
        return json(tracing.readForward(named(of)).orElseThrow(Requests::notFound));
    }

    /** Everything that now contains some of it, in numbers. */
    @GET
    @Path("reach")
    public JsonObject reach(@QueryParam("of") @Nullable String of) {
        return ReachJson.json(tracing.readReach(named(of)).orElseThrow(Requests::notFound))
                .build();
    }

    /** The dossier of one item as a ZIP file, which {@code chain.jar verify} can check. */
    @GET
    @Path("pack")
    @Produces({"application/zip", "application/json"})
    public Response pack(@QueryParam("of") @Nullable String of) {
        MakingDossiers.Outcome outcome = packs.read(named(of));
        if (outcome instanceof MakingDossiers.Made made) {
            return Response.ok(made.zip().content(), "application/zip")
                    .header("Content-Length", made.zip().bytes())
                    .header("Content-Disposition", "attachment; filename=\"" + made.name() + "\"")
                    .header("Cache-Control", "no-store")
                    .build();
        }
        if (outcome instanceof MakingDossiers.NotMade not) {
            return Answers.refused("NOT_PACKED", "No pack was made", List.of(Answers.Fault.of("of", not.code())));
        }
        throw Requests.notFound();
    }

    private static String named(@Nullable String of) {
        if (of == null || of.isBlank()) {
            throw Requests.refuse("FIELD_MISSING", "The parameter \"of\" is missing.");
        }
        return of;
    }

    private static JsonObject json(Trace trace) {
        JsonArrayBuilder nodes = JsonFactory.array();
        trace.nodes().forEach(node -> nodes.add(json(node)));
        return JsonFactory.object()
                .add("of", trace.title())
                .add("nodes", nodes)
                .add("more", trace.more())
                .add("deeper", trace.deeper())
                .build();
    }

    private static JsonObjectBuilder json(Node node) {
        JsonObjectBuilder json = JsonFactory.object()
                .add("id", node.id())
                .add("before", node.before())
                .add("depth", node.depth())
                .add("count", node.content().count())
                .add("sealed", node.content() instanceof Node.Sealed)
                .add("together", node.together());
        if (node.content() instanceof Node.Items items) {
            json.add("items", items.items().name())
                    .add("product", items.product())
                    .add("status", items.standings().common(Standings.Standing::status))
                    .add("custodian", items.standings().common(Standings.Standing::custodian))
                    .add("addressee", items.standings().common(Standings.Standing::addressee))
                    .add("place", items.standings().common(Standings.Standing::place))
                    .add("states", states(items.standings()))
                    .add("maker", items.maker())
                    .add("lot", items.lot())
                    .add("records", items.records());
        } else if (node.content() instanceof Node.Pieces pieces) {
            json.add("lot", pieces.lot()).add("product", pieces.product());
        }
        boolean sealed = node.content() instanceof Node.Sealed;
        return deed(deed(json, "in", node.in(), sealed), "out", node.out(), sealed);
    }

    private static JsonArrayBuilder states(Standings standings) {
        JsonArrayBuilder all = JsonFactory.array();
        standings
                .all()
                .forEach(one -> all.add(JsonFactory.object()
                        .add("status", one.status())
                        .add("custodian", one.custodian())
                        .add("addressee", one.addressee())
                        .add("place", one.place())
                        .add("count", one.items())));
        return all;
    }

    /** For a sealed stop, only the entry and its time, because the chain publishes them. */
    private static JsonObjectBuilder deed(JsonObjectBuilder json, String name, PartUse.Deed deed, boolean sealed) {
        if (deed.leaf() == 0) {
            return json;
        }
        JsonObjectBuilder told = JsonFactory.object().add("entry", deed.leaf()).add("time", deed.time());
        return json.add(name, sealed ? told : told.add("by", deed.author()).add("place", deed.region()));
    }
}
