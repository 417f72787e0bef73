package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.consumer.certificate.CertifyingOwners;
import com.jitrace.app.consumer.certificate.StatusLists;
import com.jitrace.app.consumer.ownership.OwnableItemJson;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;

/** Whether a certificate still holds. */
@Path("certificates")
@Produces("application/json")
@RequestScoped
public class CertificatesResource {
    @Inject
    private CertifyingOwners certifying;

    @Inject
    private StatusLists lists;

    @POST
    @Path("checks")
    @Consumes("application/json")
    public JsonObject check(@Context UriInfo address, JsonObject request) {
        return certifying
                .check(Requests.text(request, "sha256"))
                .map(known -> OwnableItemJson.of(known.item(), Requests.language(address))
                        .add("holds", known.holds())
                        .build())
                .orElseThrow(Requests::notFound);
    }

    @GET
    @Produces({"application/json", "application/ld+json", "application/vc"})
    @Path("status/{ref}/{purpose}/{list}")
    public byte[] status(
            @PathParam("ref") String ref, @PathParam("purpose") String purpose, @PathParam("list") int list) {
        return lists.list(ref, purpose, list).orElseThrow(Requests::notFound);
    }
}
