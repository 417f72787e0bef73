package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.consumer.ownership.ChainRules;
import com.jitrace.app.consumer.ownership.ClaimingItems;
import com.jitrace.app.consumer.ownership.ErasingOwnerWords;
import com.jitrace.app.consumer.ownership.FlaggingItems;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemJson;
import com.jitrace.app.consumer.ownership.OwnerRelay;
import com.jitrace.app.consumer.ownership.Purchase;
import com.jitrace.chain.entry.OwnersWord;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.stream.Stream;

/** An item's owner: who it is, the first claim, and the owner's words (docs/spec/owners.md). */
@Path("items/{gtin}/{serial}")
@Produces("application/json")
@RequestScoped
public class OwnersResource {
    @Inject
    private OwnerCalls calls;

    @Inject
    private GuessPrices guesses;

    @Inject
    private OwnerRelay relay;

    @Inject
    private ClaimingItems claiming;

    @Inject
    private FlaggingItems flagging;

    @Inject
    private ChainRules rules;

    @Inject
    private ErasingOwnerWords erasing;

    @GET
    @Path("owner")
    public JsonObject owner(@Context UriInfo address) {
        OwnableItem item = calls.item(address);
        return OwnableItemJson.of(item, Requests.language(address))
                .add("code", item.verdict().code())
                .add("returnable", rules.haveRenounce())
                .add("waiting", relay.isWaiting(item))
                .build();
    }

    @POST
    @Path("claims/checks")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public void check(@Context UriInfo address, JsonObject request) {
        OwnableItem item = calls.item(address);
        OwnerCalls.granted(
                guesses.hiddenCode(item, () -> claiming.checkHiddenCode(item, Requests.text(request, "inner"))));
    }

    @POST
    @Path("claims")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public Response claim(@Context UriInfo address, JsonObject request) {
        OwnableItem item = calls.item(address);
        return OwnerCalls.waiting(guesses.hiddenCode(
                item,
                () -> claiming.claim(
                        item,
                        Requests.text(request, "inner"),
                        Requests.text(request, "k"),
                        Requests.text(request, "sig"),
                        purchase(request))));
    }

    @POST
    @Path("flags")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public Response flag(@Context UriInfo address, JsonObject request) {
        String act = Requests.text(request, "act");
        OwnersWord.Kind kind = Stream.of(OwnersWord.Kind.values())
                .filter(one -> one.written().equals(act))
                .findFirst()
                .orElseThrow(
                        () -> Requests.refuse("FIELD_FORM", "The act is stolen, found, withdraw, veto or renounce."));
        return OwnerCalls.waiting(flagging.flag(calls.item(address), kind, Requests.text(request, "sig")));
    }

    @POST
    @Path("erasures")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public void erase(@Context UriInfo address, JsonObject request) {
        OwnerCalls.granted(erasing.erase(calls.item(address), OwnerCalls.signed(request)));
    }

    private static Optional<Purchase> purchase(JsonObject request) {
        try {
            return Requests.optionalText(request, "region")
                    .map(region -> new Purchase(
                            region,
                            Requests.optionalText(request, "city").orElse(""),
                            LocalDate.parse(Requests.text(request, "day"))));
        } catch (DateTimeParseException e) {
            throw Requests.refuse("FIELD_FORM", "The day is written like 2026-12-24.");
        }
    }
}
