package com.jitrace.app.web.rest.insight;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.GoodsFilter;
import com.jitrace.app.insight.stock.GoodsListQueries;
import com.jitrace.app.insight.stock.GoodsRow;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.PagedRows;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The goods that the signed-in organisation follows, with the filters of the console's list. */
@Path("goods")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class GoodsResource {
    @Schema(description = "Items of one batch with the same holder, place and status")
    public record GoodsListRow(
            String batch,

            @Schema(description = "The party that holds them")
            String custodian,

            @Schema(description = "The party that they are on their way to, or empty")
            String addressee,

            @Schema(description = "ISO 3166-2; for sold items the region of the sale")
            String place,

            String status,
            int items,

            @Schema(
                    description =
                            "When items last joined it, or when the oldest open shipment left, in milliseconds since 1970")
            long since,

            boolean late) {
        static GoodsListRow of(GoodsRow row) {
            GoodsSumKey group = row.group();
            return new GoodsListRow(
                    group.ref().value(),
                    group.custodian().value(),
                    group.addressee().value(),
                    group.place(),
                    group.status(),
                    row.items(),
                    row.since(),
                    row.late());
        }
    }

    @Inject
    private GoodsListQueries goodsListQueries;

    @GET
    @Operation(
            operationId = "listGoods",
            summary = "List goods by stage, product, holder or place",
            description =
                    "Newest first, 50 rows a page; the header Link leads to the next one. Rows after the first 10,000 are reached by a filter.")
    @APIResponseSchema(value = GoodsListRow[].class, responseCode = "200")
    public Response page(
            @Parameter(description = "CURRENT, ISSUED, STOCK, INCOMING, WAY, LATE, SOLD or ENDED")
                    @QueryParam("stage")
                    @DefaultValue("CURRENT")
                    String stage,
            @Parameter(description = "A part of a product's name or GTIN, or a batch")
                    @QueryParam("q")
                    @DefaultValue("")
                    String text,
            @Parameter(description = "A product's id") @QueryParam("product") @DefaultValue("") String product,
            @Parameter(description = "The party that holds or expects them, or me")
                    @QueryParam("holder")
                    @DefaultValue("")
                    String holder,
            @Parameter(description = "A country or region, like DE or DE-HH") @QueryParam("place") @DefaultValue("")
                    String place,
            @Parameter(description = "Counted from 1") @QueryParam("page") @DefaultValue("1") String page,
            @Context UriInfo address) {
        int wanted = PageParameters.number("page", page, 1);
        GoodsFilter filter =
                new GoodsFilter(text, new ProductId(product), holder, place.toUpperCase(Locale.ROOT), stage(stage));
        PagedRows<GoodsRow> found = goodsListQueries.page(filter, wanted);
        // for a page that does not exist the list gives the nearest one, which a program would count twice
        List<GoodsRow> rows = found.number() == wanted ? found.rows() : List.of();
        Response.ResponseBuilder answer =
                Response.ok(rows.stream().map(GoodsListRow::of).toList());
        return (wanted < found.pages()
                        ? answer.header("Link", PageParameters.linkToNext(address, "page", wanted + 1))
                        : answer)
                .build();
    }

    private static GoodsFilter.Stage stage(String name) {
        return Stream.of(GoodsFilter.Stage.values())
                .filter(stage -> stage.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> RequestValidation.refuse(
                        "FIELD_FORM",
                        "The parameter \"stage\" must be one of " + Arrays.toString(GoodsFilter.Stage.values()) + "."));
    }
}
