package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.consumer.certificate.CertifyingOwners;
import com.jitrace.app.consumer.ownership.OwnerRequest;
import com.jitrace.app.consumer.ownership.ShowingOwnership;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

/** What an owner shows to others: proof links and certificates. */
@Path("items/{gtin}/{serial}")
@Produces("application/json")
@RequestScoped
public class OwnerProofsResource {
    @Inject
    private OwnerCalls calls;

    @Inject
    private ShowingOwnership showing;

    @Inject
    private CertifyingOwners certifying;

    @Inject
    private AnonymousRateLimits visitors;

    @Inject
    private HttpServletRequest http;

    @POST
    @Path("proofs")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public JsonObject show(@Context UriInfo address, JsonObject request) {
        return JsonFactory.object()
                .add("number", OwnerCalls.granted(showing.show(calls.item(address), OwnerCalls.signed(request))))
                .build();
    }

    @POST
    @Path("proofs/endings")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public void end(@Context UriInfo address, JsonObject request) {
        OwnerCalls.granted(showing.end(calls.item(address), OwnerCalls.signed(request)));
    }

    @POST
    @Path("proofs/answers")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public void answer(@Context UriInfo address, JsonObject request) {
        OwnerCalls.granted(showing.answer(calls.item(address), OwnerCalls.signed(request)));
    }

    @POST
    @Path("certificates")
    @Produces({"application/pdf", "application/vc", "application/vc+jwt"})
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public Response certify(@Context UriInfo address, JsonObject request) {
        OwnerRequest signed = OwnerCalls.signed(request);
        OwnerCalls.unlessTooSoon(visitors.drawPaper(ClientAddress.of(http)));
        byte[] file = OwnerCalls.granted(certifying.certify(calls.item(address), signed, Requests.language(address)));
        return Response.ok(file, CertifyingOwners.FORMS.get(signed.subject())).build();
    }
}
