package com.jitrace.app.web.rest.movement;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.partner.Partners;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** What the app must know of a signed-in person before the network is gone. */
@Path("work")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class WorkResource {
    @Inject
    private CurrentUser user;

    @Inject
    private Partners partners;

    @GET
    public JsonObject read() {
        SignedIn who = user.required();
        JsonArrayBuilder receivers = JsonFactory.array();
        partners.addressees(who.organisation())
                .forEach(one -> receivers.add(
                        JsonFactory.object().add("party", one.party()).add("name", one.name())));
        return JsonFactory.object()
                .add("account", who.accountId())
                .add("name", who.displayName())
                .add("organisation", who.organisationName())
                .add("receivers", receivers)
                .build();
    }
}
