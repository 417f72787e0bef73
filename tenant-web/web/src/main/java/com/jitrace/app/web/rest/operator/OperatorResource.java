package com.jitrace.app.web.rest.operator;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.governance.Admission;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.Organisations;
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

/** Operators' proposals for licences and partners; they take effect when enough operators have signed. */
@Path("organisations")
@Produces("application/json")
@RequestScoped
@Allowed(Role.OPERATOR)
public class OperatorResource {
    private static final long NUMBER_MAX = 9_007_199_254_740_991L;

    @Inject
    private Organisations organisations;

    @Inject
    private Admission admission;

    @GET
    public JsonArray all() {
        JsonArrayBuilder rows = JsonFactory.array();
        for (Organisation organisation : organisations.all()) {
            rows.add(JsonFactory.object()
                    .add("id", organisation.id().value())
                    .add("kind", organisation.kind().name())
                    .add("name", organisation.name())
                    .add("domain", organisation.domain()));
        }
        return rows.build();
    }

    /** Proposes another licence for a brand: {@code {"codes":10000,"until":…}}, in milliseconds since 1970, UTC. */
    @POST
    @Path("{id}/licences")
    @Consumes("application/json")
    public Response grant(@PathParam("id") String id, JsonObject request) {
        Organisation brand = known(id, Organisation.Kind.BRAND);
        long codes = Requests.longWhole(request, "codes", NUMBER_MAX);
        long until = Requests.longWhole(request, "until", NUMBER_MAX);
        if (codes == 0) {
            throw Requests.refuse("FIELD_FORM", "A licence is for at least one code.");
        }
        return ProposalsResource.answer(admission.grantLicence(brand.id(), new Admission.Grant(codes, until)));
    }

    /** Proposes to admit a partner for a brand: {@code {"partner":"organisation id"}}. */
    @POST
    @Path("{id}/partners")
    @Consumes("application/json")
    public Response admit(@PathParam("id") String id, JsonObject request) {
        Organisation brand = known(id, Organisation.Kind.BRAND);
        Organisation partner = known(Requests.text(request, "partner"), Organisation.Kind.PARTNER);
        return admission
                .admitPartner(brand.id(), partner.id())
                .map(ProposalsResource::answer)
                .orElseThrow(() -> Requests.refuse("ADMITTED", "This partner is admitted for the brand already."));
    }

    private Organisation known(String id, Organisation.Kind kind) {
        return organisations
                .find(Requests.organisation(id))
                .filter(organisation -> organisation.kind() == kind)
                .orElseThrow(Requests::notFound);
    }
}
