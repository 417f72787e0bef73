package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.consumer.ownership.HandingOn;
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

/** Invitations to take an item over. Keys stand in bodies, because addresses are logged. */
@Path("items/{gtin}/{serial}")
@Produces("application/json")
@RequestScoped
public class OffersResource {
    @Inject
    private OwnerCalls calls;

    @Inject
    private HandingOn handing;

    @POST
    @Path("offers")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public void invite(@Context UriInfo address, JsonObject request) {
        OwnerCalls.granted(handing.invite(
                calls.item(address),
                OwnerCalls.signed(request),
                Requests.optionalText(request, "offerSig").orElse("")));
    }

    @POST
    @Path("offers/readings")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public JsonObject read(@Context UriInfo address, JsonObject request) {
        HandingOn.OpenOffer offer =
                OwnerCalls.granted(handing.find(calls.item(address), Requests.text(request, "invite")));
        return JsonFactory.object()
                .add("notAfter", offer.notAfter())
                .add("present", offer.isPresent())
                .add("taker", offer.taker().key())
                .build();
    }

    @POST
    @Path("offers/acceptances")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public Response accept(@Context UriInfo address, JsonObject request) {
        return OwnerCalls.waiting(handing.accept(
                calls.item(address),
                Requests.text(request, "invite"),
                new HandingOn.Acceptance(
                        Requests.text(request, "k"),
                        Requests.text(request, "byInvite"),
                        Requests.text(request, "byTaker"))));
    }

    @POST
    @Path("offers/cancellations")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public void cancel(@Context UriInfo address, JsonObject request) {
        OwnerCalls.granted(handing.cancel(calls.item(address), OwnerCalls.signed(request)));
    }

    @POST
    @Path("transfers")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public Response handOver(@Context UriInfo address, JsonObject request) {
        return OwnerCalls.waiting(handing.handOver(
                calls.item(address),
                Requests.text(request, "invite"),
                Requests.text(request, "k"),
                Requests.text(request, "sig")));
    }
}
