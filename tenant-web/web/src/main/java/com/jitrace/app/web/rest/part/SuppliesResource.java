package com.jitrace.app.web.rest.part;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.DrawingCodes;
import com.jitrace.app.supply.part.Supplying;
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
import java.net.URI;
import java.util.List;

/** The part numbers that the signed-in supplier may make, by manufacturer, and the codes that it draws for them. */
@Path("supplies")
@Produces("application/json")
@RequestScoped
@Allowed(Role.SUPPLIER)
public class SuppliesResource {
    @Inject
    private Supplying supplying;

    @Inject
    private DrawingCodes drawing;

    /** {@code "party"} is the supplier's own party for the manufacturer, {@code "addressee"} the manufacturer's party for shipments. */
    @GET
    public JsonArray offers() {
        JsonArrayBuilder rows = JsonFactory.array();
        supplying
                .offers()
                .forEach(offer -> rows.add(JsonFactory.object()
                        .add("party", offer.party())
                        .add("manufacturer", offer.manufacturer())
                        .add("addressee", offer.addressee())
                        .add("product", offer.part().product())
                        .add("name", offer.part().name())
                        .add("gtin", offer.part().gtin())
                        .add("tracing", offer.part().tracing().name())
                        .add("version", offer.part().version())
                        .add("specification", PartJson.json(offer.part().specification()))
                        .add("granted", offer.granted())
                        .add("drawn", offer.drawn())
                        .add("authorised", offer.authorised())));
        return rows.build();
    }

    @GET
    @Path("draws")
    public JsonArray drawn() {
        JsonArrayBuilder rows = JsonFactory.array();
        supplying
                .drawn()
                .forEach(draw -> rows.add(JsonFactory.object()
                        .add("party", draw.party())
                        .add("ref", draw.ref())
                        .add("product", draw.product())
                        .add("name", draw.name())
                        .add("count", draw.count())
                        .add("state", draw.there() ? "THERE" : draw.givenUp() ? "GIVEN_UP" : "WAITING")
                        .add("fetched", draw.fetched())));
        return rows.build();
    }

    /** Draws codes: {@code {"party":"…","product":"…","count":100}}; they can be downloaded once their state is THERE. */
    @POST
    @Path("draws")
    @Consumes("application/json")
    @NeedsScope(Scope.CODES)
    public Response draw(JsonObject request) {
        DrawingCodes.Outcome outcome = drawing.draw(
                Requests.text(request, "party"), Requests.text(request, "product"), Requests.whole(request, "count"));
        if (outcome instanceof DrawingCodes.Drawn drawn) {
            return Response.accepted(
                            JsonFactory.object().add("ref", drawn.ref()).build())
                    .location(URI.create("/api/v1/supplies/draws"))
                    .build();
        }
        DrawingCodes.NotDrawn not = (DrawingCodes.NotDrawn) outcome;
        if (not.code().equals("part.unknown")) {
            throw Requests.notFound();
        }
        return Answers.refused(
                "NOT_DRAWN", "No codes were drawn", List.of(Answers.Fault.of("", not.code(), not.argument())));
    }

    /** The codes of a draw as CSV. The manufacturer sees every download, and there can be five. */
    @POST
    @Path("draws/{ref}/lists")
    @Produces({"text/csv", "application/json"})
    @NeedsScope(Scope.CODES)
    public Response list(@PathParam("ref") String ref) {
        DrawingCodes.Fetch fetch = drawing.fetch(ref);
        if (fetch instanceof DrawingCodes.Fetched fetched) {
            return Response.ok(fetched.csv(), "text/csv; charset=utf-8")
                    .header("Content-Disposition", "attachment; filename=\"" + fetched.ref() + ".csv\"")
                    .header("Cache-Control", "no-store")
                    .build();
        }
        if (fetch instanceof DrawingCodes.NotFetched not) {
            return Answers.refused(
                    "NOT_FETCHED", "No codes were given out", List.of(Answers.Fault.of(ref, not.code())));
        }
        throw Requests.notFound();
    }
}
