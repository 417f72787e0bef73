package com.jitrace.app.web.rest.partner;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.governance.Authorising;
import com.jitrace.app.governance.InvitingPartners;
import com.jitrace.app.governance.ShowingPartners;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Partners of the signed-in brand and their authorisations. */
@Path("partners")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PartnersResource {
    private static final int CREATED = 201;
    private static final long TIME_MAX = 9_007_199_254_740_991L;

    @Inject
    private Partners partners;

    @Inject
    private Authorising authorising;

    @Inject
    private InvitingPartners inviting;

    @Inject
    private ShowingPartners showing;

    @Inject
    private CurrentUser user;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public JsonArray all() {
        JsonArrayBuilder rows = JsonFactory.array();
        partners.all(user.required().organisation())
                .forEach(partner -> rows.add(
                        JsonFactory.object().add("party", partner.partyId()).add("name", partner.name())));
        return rows.build();
    }

    /** {@code {"name","login"}} for a new organisation, or {@code {"organisation":"its reference"}} for an existing one. */
    @POST
    @Path("invitations")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @NeedsScope(Scope.PARTNERS)
    public Response invite(JsonObject request) {
        InvitingPartners.Outcome outcome = request.containsKey("organisation")
                ? inviting.inviteKnown(Requests.text(request, "organisation"))
                : inviting.inviteNew(
                        Requests.text(request, "name"),
                        Requests.text(request, "login"),
                        request.getBoolean("supplier", false)
                                ? InvitingPartners.Trade.SUPPLIER
                                : InvitingPartners.Trade.DISTRIBUTOR);
        if (outcome instanceof InvitingPartners.NotInvited not) {
            return Answers.refused("NOT_INVITED", "Nothing was done", List.of(Answers.Fault.of("partner", not.code())));
        }
        JsonObjectBuilder body = JsonFactory.object();
        if (outcome instanceof InvitingPartners.Invited invited) {
            body.add("token", invited.token());
        }
        return Response.status(CREATED).entity(body.build()).build();
    }

    /** Sets the addressees that this partner can see: {@code {"parties":["…"]}}. */
    @POST
    @Path("{party}/addressees")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @NeedsScope(Scope.PARTNERS)
    public Response show(@PathParam("party") String party, JsonObject request) {
        if (!showing.show(party, Set.copyOf(Requests.texts(request, "parties")))) {
            throw Requests.notFound();
        }
        return Response.noContent().build();
    }

    @GET
    @Path("authorisations")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public JsonArray authorisations() {
        JsonArrayBuilder rows = JsonFactory.array();
        authorising
                .all()
                .forEach(auth -> rows.add(JsonFactory.object()
                        .add("id", auth.id())
                        .add("to", auth.toParty())
                        .add("acts", JsonFactory.array(auth.acts()))
                        .add("products", JsonFactory.array(auth.products()))
                        .add("regions", JsonFactory.array(auth.regions()))
                        .add("from", auth.from())
                        .add("until", auth.until())
                        .add("revoked", auth.revoked())));
        return rows.build();
    }

    /** {@code {"acts":["receive","sell"],"products":["*"],"regions":["DE"],"from":…,"until":…}}, times in milliseconds since 1970, UTC. */
    @POST
    @Path("{party}/authorisations")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @NeedsScope(Scope.PARTNERS)
    public Response authorise(@PathParam("party") String party, JsonObject request) {
        boolean known = partners.all(user.required().organisation()).stream()
                .anyMatch(partner -> partner.partyId().equals(party));
        if (!known) {
            throw Requests.notFound();
        }
        Set<Act> acts = new HashSet<>();
        for (String act : Requests.texts(request, "acts")) {
            try {
                acts.add(Act.valueOf(act.toUpperCase(Locale.ROOT)));
            } catch (IllegalArgumentException e) {
                throw Requests.refuse(
                        "ACT", "There is no act \"" + act + "\"; choose from receive, ship, sell, return.");
            }
        }
        return Answers.waiting(authorising.authorise(
                party,
                new Authorising.Scope(
                        acts,
                        Set.copyOf(Requests.texts(request, "products")),
                        Set.copyOf(Requests.texts(request, "regions")),
                        Requests.longWhole(request, "from", TIME_MAX),
                        Requests.longWhole(request, "until", TIME_MAX))));
    }

    @DELETE
    @Path("authorisations/{id}")
    @Allowed(Role.BRAND_ADMIN)
    @NeedsScope(Scope.PARTNERS)
    public Response revoke(@PathParam("id") String id) {
        boolean known = authorising.all().stream().anyMatch(auth -> auth.id().equals(id));
        if (!known) {
            throw Requests.notFound();
        }
        return Answers.waiting(authorising.revoke(id));
    }
}
