package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.consumer.ownership.KeepingShelves;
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

/** Owners' encrypted lists. A name stands in the body, because addresses are logged. */
@Path("shelves")
@Produces("application/json")
@RequestScoped
public class ShelvesResource {
    @Inject
    private KeepingShelves shelves;

    @Inject
    private AnonymousRateLimits visitors;

    @Inject
    private HttpServletRequest http;

    @POST
    @Consumes("application/json")
    public void write(JsonObject request) {
        String name = Requests.text(request, "name");
        if (shelves.read(name).isEmpty()) {
            OwnerCalls.unlessTooSoon(visitors.makeShelf(ClientAddress.of(http)));
        }
        if (!shelves.write(name, Requests.text(request, "content"))) {
            throw Requests.refuse(
                    "SHELF",
                    "A name has 64 hex digits, a content up to " + KeepingShelves.CONTENT_CHARACTERS_MAX
                            + " characters of base64.");
        }
    }

    @POST
    @Path("readings")
    @Consumes("application/json")
    public JsonObject read(JsonObject request) {
        return JsonFactory.object()
                .add("content", shelves.read(Requests.text(request, "name")).orElse(""))
                .build();
    }
}
