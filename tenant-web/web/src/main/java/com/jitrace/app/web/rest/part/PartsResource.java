package com.jitrace.app.web.rest.part;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.Specifying;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

/** Part numbers of the signed-in manufacturer: products that suppliers make to a specification. */
@Path("parts")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PartsResource {
    @Inject
    private Specifying specifying;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public JsonArray all() {
        JsonArrayBuilder rows = JsonFactory.array();
        specifying.all().forEach(row -> rows.add(json(row)));
        return rows.build();
    }

    @GET
    @Path("{product}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public JsonObject one(@PathParam("product") String product) {
        return specifying.find(product).map(row -> json(row).build()).orElseThrow(Requests::notFound);
    }

    /**
     * Makes a product a part number, or adds the next version of its specification: {@code
     * {"tracing":"PIECE"|"LOT"|"NONE","characteristics":[{"name", "nominal","lower","upper","unit"}|{"name","words"}, each with "required" (default
     * true) and "confidential" (default false)],"attachments": [{"kind":"DRAWING"|"DOCUMENT","title","sha256"}]}}; decimals are strings.
     */
    @POST
    @Path("{product}")
    @Consumes("application/json")
    @NeedsScope(Scope.CATALOGUE)
    public JsonObject specify(@PathParam("product") String product, JsonObject request) {
        Specifying.Outcome outcome =
                specifying.specify(product, PartJson.tracing(request), PartJson.specification(request));
        if (outcome instanceof Specifying.Specified specified) {
            return JsonFactory.object()
                    .add("version", specified.version())
                    .add("hash", specified.hash())
                    .build();
        }
        throw Requests.notFound();
    }

    private static JsonObjectBuilder json(Specifying.Row row) {
        return JsonFactory.object()
                .add("product", row.product().id())
                .add("name", row.product().name())
                .add("gtin", row.product().gtin())
                .add("tracing", row.number().tracing().name())
                .add("version", row.specification().version())
                .add("writtenBy", row.specification().writtenBy())
                .add("writtenAt", row.specification().writtenAt())
                .add("specification", PartJson.json(row.specification().specification()));
    }
}
