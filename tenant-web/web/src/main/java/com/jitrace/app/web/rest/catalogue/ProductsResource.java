package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.web.security.BodyLimit;
import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Remarks;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.web.rest.Slice;
import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.DescribingProducts;
import com.jitrace.app.goods.catalogue.Packs;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.RowProblem;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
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
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Products of the signed-in brand. */
@Path("products")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ProductsResource {
    @Inject
    private Catalogue catalogue;

    @Inject
    private DescribingProducts describing;

    @Inject
    private Packs packs;

    @Inject
    private CurrentUser user;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public Response all(@QueryParam("offset") @Nullable String offset, @QueryParam("limit") @Nullable String limit) {
        Slice slice = Slice.of("products", offset, limit, Catalogue.ROWS_MAX);
        List<Product> some = slice.read(first -> catalogue.from(user.required().organisation(), first));
        JsonArrayBuilder rows = JsonFactory.array();
        some.forEach(one -> rows.add(json(one)));
        return slice.answer(rows.build(), some.size());
    }

    @GET
    @Path("{id}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public JsonObject one(@PathParam("id") String id) {
        return catalogue
                .find(user.required().organisation(), id)
                .map(product -> json(product).build())
                .orElseThrow(Requests::notFound);
    }

    /** Imports a catalogue file: CSV with the columns gtin, name, description and one for each attribute ({@code pack.attribute}). */
    @POST
    @Consumes({"text/csv", Remarks.WORKBOOK})
    @NeedsScope(Scope.CATALOGUE)
    @BodyLimit(mebibytes = 10)
    public Response take(@Context HttpHeaders headers, byte[] file) {
        Charset named = Charset.forName(
                headers.getMediaType().getParameters().getOrDefault("charset", "UTF-8"), StandardCharsets.UTF_8);
        DescribingProducts.Import outcome =
                named.equals(StandardCharsets.UTF_8) ? describing.take(file) : describing.take(new String(file, named));
        return Remarks.with(
                answer(outcome, "CATALOGUE"),
                "notes",
                Remarks.notes(outcome instanceof DescribingProducts.Described read ? read.notes() : List.of()));
    }

    private Response answer(DescribingProducts.Import outcome, String code) {
        if (outcome instanceof DescribingProducts.Described described) {
            return described.outboxId() == 0
                    ? Response.ok(JsonFactory.object().add("products", 0).build())
                            .build()
                    : Answers.waiting(described.outboxId());
        }
        return Answers.refused(
                code,
                "Nothing was taken over",
                ((DescribingProducts.Faulty) outcome)
                        .problems().stream().map(this::fault).toList());
    }

    /**
     * Stores one product's data, as a new product or a new version of the one with this GTIN: {@code {"gtin","name","description",
     * "attributes":{"pack.attribute":"…"},"pictures":["sha256"],"signs":["…"],"vendors":[{"name","region","city","link"}],
     * "links":[{"type","language","title","address"}],"media":[{"sha256","title","language"}]}}. A field that is left out keeps its value.
     */
    @POST
    @Consumes("application/json")
    @NeedsScope(Scope.CATALOGUE)
    public Response write(JsonObject request) {
        JsonObjectBuilder whole = describing
                .published(Requests.text(request, "gtin"))
                .map(SheetJson::write)
                .orElseGet(JsonFactory::object);
        request.forEach(whole::add);
        return Remarks.ignoring(
                request,
                SheetJson.FIELDS,
                answer(describing.take(SheetJson.draft(whole.build()), TranslationsJson.ofProduct(request)), "SHEET"));
    }

    /** The versions of a product, newest first. */
    @GET
    @Path("{id}/versions")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public JsonArray versions(@PathParam("id") String id) {
        if (catalogue.find(user.required().organisation(), id).isEmpty()) {
            throw Requests.notFound();
        }
        JsonArrayBuilder rows = JsonFactory.array();
        describing
                .versions(id)
                .forEach(version -> rows.add(JsonFactory.object()
                        .add("version", version.version())
                        .add("sheetHash", version.sheetHash())
                        .add("writtenBy", version.writtenBy())
                        .add("writtenAt", version.writtenAt())
                        .add("submission", version.outboxId())));
        return rows.build();
    }

    private Answers.Fault fault(RowProblem problem) {
        String row = problem.row() == 0 ? "" : "row " + problem.row() + ", ";
        String where = row + problem.column() + ": " + problem.value();
        return packs.advice(problem, Locale.ENGLISH)
                .map(advice -> new Answers.Fault(where, problem.code(), advice))
                .orElseGet(() -> Answers.Fault.of(
                        where, problem.code(), problem.arguments().toArray()));
    }

    private static JsonObjectBuilder json(Product product) {
        return SheetJson.write(product.sheet())
                .add("id", product.id())
                .add("gtin", product.gtin())
                .add("sheetHash", product.sheetHash());
    }
}
