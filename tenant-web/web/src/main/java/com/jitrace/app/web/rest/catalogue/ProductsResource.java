package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.goods.catalogue.CatalogueImporter;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.FileReadingRemarkResponse;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SentRequestFields;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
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
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** Products of the signed-in brand. */
@Path("products")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ProductsResource {
    public record ProductsTaken(
            Optional<List<Long>> submissions,

            @Schema(
                    description =
                            "Left out beside submissions; otherwise how many products got only an SKU, a unit or addresses of pictures")
            Optional<Integer> products,

            Optional<List<FileReadingRemarkResponse>> notes) {}

    public record ProductVersionAnswer(
            int version,
            String sheetHash,
            String writtenBy,
            @Schema(description = "Milliseconds since 1970") long writtenAt,
            long submission) {}

    @Inject
    private ProductCatalogue productCatalogue;

    @Inject
    private ProductService productService;

    @Inject
    private DirectImportService directImportService;

    @Inject
    private CurrentUser user;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listProducts", summary = "List products", description = "By name, up to 2,000 rows.")
    @APIResponseSchema(value = ProductResponse[].class, responseCode = "200")
    public Response all(
            @Parameter(description = "Only the product with this GTIN") @QueryParam("gtin") @Nullable String gtin,
            @BeanParam PageParameters slice) {
        OrganisationId brand = user.required().organisation();
        return slice.list(
                ProductCatalogue.ROWS_MAX,
                first -> gtin == null
                        ? productCatalogue.from(brand, first)
                        : productCatalogue.withGtin(brand, gtin).stream()
                                .skip(first)
                                .toList(),
                ProductResponse::of);
    }

    @GET
    @Path("{id}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "getProduct", summary = "Get a product")
    public ProductResponse one(@PathParam("id") String id) {
        return productCatalogue
                .find(user.required().organisation(), new ProductId(id))
                .map(ProductResponse::of)
                .orElseThrow(RequestValidation::notFound);
    }

    /** OpenAPI has one operation for a path and a verb, so {@link #write} describes this one too. */
    @POST
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(hidden = true)
    public Response take(@Context HttpHeaders headers, @BeanParam ImportColumnParameters columns, byte[] file) {
        DirectImportService.Imported imported = directImportService.take(
                columns.in(CatalogueImporter.KIND, ImportOptions.NONE), inUtf8(headers, file), Integer.MAX_VALUE);
        return switch (imported.outcome()) {
            case SaveResult.Stored stored ->
                taken(stored.submissions(), stored.changed(), imported.check().notes());
            case SaveResult.NotStored not -> refused("CATALOGUE", not.faults());
        };
    }

    /** A catalogue's content type may name its encoding. */
    public static byte[] inUtf8(HttpHeaders headers, byte[] file) {
        Charset named = Charset.forName(
                Optional.ofNullable(headers.getMediaType())
                        .map(type -> type.getParameters().get("charset"))
                        .orElse("UTF-8"),
                StandardCharsets.UTF_8);
        return named.equals(StandardCharsets.UTF_8) ? file : new String(file, named).getBytes(StandardCharsets.UTF_8);
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @Operation(operationId = "writeProduct", summary = "Write a product, or import a catalogue", description = """
            JSON stores a new product, or a new version of the one with this GTIN. A CSV or XLSX file has the \
            columns gtin, name, description, sku, unit, pictures and one for each attribute.

            An omitted field keeps its value; send `""`, `[]` or `{}` to clear it. Upload pictures and documents \
            first, and refer to them by the SHA-256 of that answer.\
            """)
    @RequestBody(content = @Content(example = """
            {"gtin": "09506000134352", "name": "Green tea", "description": "Picked in April."}
            """))
    @APIResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = ProductsTaken.class)))
    @APIResponse(
            responseCode = "200",
            description = "Nothing for the chain has changed",
            content = @Content(schema = @Schema(implementation = ProductsTaken.class)))
    public Response write(ProductRequest product, @Context HttpServletRequest request) {
        if (product.sku().orElse("").length() > Product.SKU_CHARACTERS_MAX) {
            return refused("SHEET", List.of(FieldFault.of("sku", "product.sku-length", Product.SKU_CHARACTERS_MAX)));
        }
        Optional<String> unit = product.unit().map(String::strip);
        Optional<FieldFault> unitFault = unit.flatMap(Product::unitFault);
        if (unitFault.isPresent()) {
            return refused("SHEET", List.of(unitFault.get()));
        }
        ProductForm form = product.over(
                productService.published(product.gtin()),
                SentRequestFields.of(request).nulls());
        return switch (productService.take(form, product.translationsByLanguage())) {
            case ProductService.Described described -> {
                boolean newSku = product.sku()
                        .map(sku -> productService.setSku(product.gtin(), sku))
                        .orElse(false);
                boolean newUnit = unit.map(word -> productService.setUnit(product.gtin(), word))
                        .orElse(false);
                yield taken(
                        described.outboxId() == 0 ? List.of() : List.of(described.outboxId()),
                        newSku || newUnit ? 1 : 0,
                        List.of());
            }
            case ProductService.Faulty faulty -> refused("SHEET", faulty.problems());
        };
    }

    @DELETE
    @Path("{id}")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @Operation(
            operationId = "withdrawProduct",
            summary = "Withdraw a product",
            description = "It gets no more codes and releases; writing its GTIN again brings it back.")
    public void withdraw(@PathParam("id") String id) {
        if (!productService.withdraw(new ProductId(id))) {
            throw RequestValidation.notFound();
        }
    }

    @GET
    @Path("{id}/versions")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(
            operationId = "listProductVersions",
            summary = "List a product's versions",
            description = "Newest first.")
    public List<ProductVersionAnswer> versions(@PathParam("id") String id) {
        if (productCatalogue
                .find(user.required().organisation(), new ProductId(id))
                .isEmpty()) {
            throw RequestValidation.notFound();
        }
        return productService.versions(new ProductId(id)).stream()
                .map(one -> new ProductVersionAnswer(
                        one.version(), one.sheetHash(), one.writtenBy(), one.writtenAt(), one.outboxId()))
                .toList();
    }

    private static Response taken(List<Long> submissions, int changed, List<LocalisableMessage> notes) {
        return submissions.isEmpty()
                ? Response.ok(new ProductsTaken(
                                Optional.empty(), Optional.of(changed), FileReadingRemarkResponse.of(notes)))
                        .build()
                : RestResponses.accepted(
                        new ProductsTaken(
                                Optional.of(submissions), Optional.empty(), FileReadingRemarkResponse.of(notes)),
                        submissions.getFirst());
    }

    private static Response refused(String code, List<FieldFault> faults) {
        return RestResponses.refused(
                code,
                "Nothing was taken over",
                ListChangeResponse.listed(faults)
                        .map(fault -> new RestResponses.Fault(
                                (fault.line() == 0 ? "" : "row " + fault.line() + ", ") + fault.field() + ": "
                                        + fault.value(),
                                fault.code(),
                                fault.why().in(Texts.in(Language.ENGLISH))))
                        .toList());
    }
}
