package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnerAnswer;
import com.jitrace.app.consumer.ownership.RecoveringItems;
import com.jitrace.app.consumer.ownership.RecoveryCase;
import com.jitrace.app.json.JsonFactory;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

/** A new key for an item whose owner has lost the old one. */
@Path("items/{gtin}/{serial}/recoveries")
@Produces("application/json")
@RequestScoped
public class RecoveriesResource {
    @Inject
    private OwnerCalls calls;

    @Inject
    private GuessPrices guesses;

    @Inject
    private RecoveringItems recovering;

    @POST
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public JsonObject ask(@Context UriInfo address, JsonObject request) {
        OwnableItem item = calls.item(address);
        return stage(guesses.hiddenCode(
                item,
                () -> recovering.ask(
                        item,
                        Requests.text(request, "inner"),
                        Requests.text(request, "k"),
                        Requests.text(request, "words"))));
    }

    @POST
    @Path("readings")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public JsonObject follow(@Context UriInfo address, JsonObject request) {
        return stage(recovering.follow(calls.item(address), Requests.text(request, "k")));
    }

    @POST
    @Path("cancellations")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public void withdraw(@Context UriInfo address, JsonObject request) {
        recovering.withdraw(calls.item(address), Requests.text(request, "k"));
    }

    @POST
    @Path("completions")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public Response finish(@Context UriInfo address, JsonObject request) {
        return OwnerCalls.waiting(
                recovering.finish(calls.item(address), Requests.text(request, "k"), Requests.text(request, "sig")));
    }

    private static JsonObject stage(OwnerAnswer<RecoveryCase.Stage> answer) {
        return JsonFactory.object()
                .add("stage", OwnerCalls.granted(answer).name())
                .build();
    }
}
