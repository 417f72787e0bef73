package com.jitrace.app.web.rest.quality;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.catalogue.TranslationsJson;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.recall.Effect;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.recall.Recalling;
import com.jitrace.app.supply.recall.RecallingContents;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Malformed;
import com.jitrace.chain.entry.Ranges;
import com.jitrace.chain.entry.Scope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * Recalls of the signed-in brand. A request names the goods as {@code "product"}, as {@code "batch"}, as {@code "batch","first","last"}, as {@code
 * "lot"} (its label) or as {@code "unit"} (SSCC or id). A recall or its lifting is requested here, and another administrator decides
 * (/api/v1/approvals).
 */
@Path("recalls")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class RecallsResource {
    @Inject
    private Recalling recalling;

    @Inject
    private RecallingContents contents;

    /** The effect that a recall would have now; writes nothing. */
    @POST
    @Path("simulations")
    public JsonObject simulate(JsonObject request) {
        return recalling
                .simulate(scope(request))
                .map(effect -> json(effect).build())
                .orElseThrow(Requests::notFound);
    }

    /** Requests a recall: the goods with {@code "reason"} and {@code "remedy"}, in words for consumers. */
    @POST
    public Response recall(JsonObject request) {
        RecallNotice notice = notice(request);
        return answer(recalling.ask(scope(request), notice));
    }

    /** Requests the recall of everything that contains {@code "of"} (an item, a lot or a batch), with {@code "reason"} and {@code "remedy"}. */
    @POST
    @Path("contents")
    public Response contents(JsonObject request) {
        RecallNotice notice = notice(request);
        RecallingContents.Asking asking = contents.ask(Requests.text(request, "of"), notice);
        if (asking instanceof RecallingContents.Asked asked) {
            return Response.accepted(JsonFactory.object()
                            .add("approvals", JsonFactory.array(asked.approvalIds()))
                            .add("items", asked.items())
                            .build())
                    .build();
        }
        String code = ((RecallingContents.NotAsked) asking).code();
        if (code.equals("recall.too-much")) {
            return Answers.refused("TOO_MUCH", "Nothing was asked", List.of(Answers.Fault.of("", code)));
        }
        throw Requests.notFound();
    }

    /** Requests the lifting of a recall for exactly these goods. */
    @POST
    @Path("lifts")
    public Response lift(JsonObject request) {
        return answer(recalling.askToLift(scope(request)));
    }

    private static Response answer(Recalling.Asking asking) {
        if (asking instanceof Recalling.Asked asked) {
            return Response.accepted(JsonFactory.object()
                            .add("approval", asked.approvalId())
                            .add("reach", json(asked.effect()))
                            .build())
                    .location(URI.create("/api/v1/approvals/" + asked.approvalId()))
                    .build();
        }
        throw Requests.notFound();
    }

    private static JsonObjectBuilder json(Effect effect) {
        return JsonFactory.object()
                .add("items", effect.items())
                .add("sold", counts(effect.sold()))
                .add("held", counts(effect.held()))
                .add("onTheWay", effect.onTheWay())
                .add("notReleased", effect.notReleased())
                .add("builtIn", effect.builtIn())
                .add("cancelled", effect.cancelled());
    }

    private static JsonObjectBuilder counts(Map<String, Long> counts) {
        JsonObjectBuilder json = JsonFactory.object();
        counts.forEach(json::add);
        return json;
    }

    private Scope scope(JsonObject request) {
        for (String named : List.of("lot", "unit")) {
            if (request.containsKey(named)) {
                return recalling.named(Requests.text(request, named)).orElseThrow(Requests::notFound);
            }
        }
        try {
            if (!request.containsKey("batch")) {
                return new Scope.OfProduct(Requests.text(request, "product"));
            }
            String batch = Requests.text(request, "batch");
            return request.containsKey("first")
                    ? new Scope.OfItems(List.of(new BatchItems(
                            batch, Ranges.of(Requests.whole(request, "first"), Requests.whole(request, "last")))))
                    : new Scope.OfBatch(batch);
        } catch (Malformed e) {
            // a text that is neither an id nor a batch reference cannot name goods
            throw Requests.notFound();
        }
    }

    private static RecallNotice notice(JsonObject request) {
        try {
            return words(request, TranslationsJson.read(request, one -> words(one, Map.of())));
        } catch (IllegalArgumentException e) {
            throw Requests.refuse("NOTICE", "Reason and remedy have 1 to 300 characters each.");
        }
    }

    private static RecallNotice words(JsonObject said, Map<String, RecallNotice> translations) {
        return new RecallNotice(Requests.text(said, "reason"), Requests.text(said, "remedy"), translations);
    }
}
