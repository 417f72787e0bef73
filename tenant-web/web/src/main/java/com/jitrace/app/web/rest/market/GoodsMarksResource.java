package com.jitrace.app.web.rest.market;

import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.goods.mark.GoodsMarkService;
import com.jitrace.app.goods.mark.MarkTargetInput;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.cases.CaseRequestParsing;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** What the signed-in brand says about its goods. */
@Path("goods-marks")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class GoodsMarksResource {
    private static final int ROWS_MAX = 200;

    public record GoodsMarkRequest(
            @Schema(implementation = GoodsMarkKind.class) String mark,

            @Schema(description = "CODES if it is left out, DESPATCH, BATCH or PRODUCT")
            Optional<String> by,

            @Schema(
                    description =
                            "Codes, links, SSCCs and items like 7F3KQ/0-99; or one despatch number, batch or GTIN")
            List<String> goods,

            @Schema(description = "A note of up to 2000 characters")
            Optional<String> words) {}

    public record GoodsMarkOutcome(
            @Schema(description = "Missing when marks were lifted")
            Optional<Long> id,

            @Schema(description = "0 for a product") int items,

            @Schema(description = "Left out of a loss, because they are sold")
            int sold) {}

    public record GoodsMarkAnswer(
            long id,
            GoodsMarkKind mark,
            String title,
            String words,
            String who,
            @Schema(description = "Milliseconds since 1970") long markedAt,
            Optional<Long> liftedAt,

            @Schema(description = "That have the mark now; 0 for a product")
            long items) {}

    @Inject
    private GoodsMarkService goodsMarkService;

    @GET
    @Operation(
            operationId = "listGoodsMarks",
            summary = "List lost goods and testers",
            description = "Those in force first, then the newest.")
    @APIResponseSchema(value = GoodsMarkAnswer[].class, responseCode = "200")
    public Response list(@BeanParam PageParameters slice) {
        return slice.list(
                ROWS_MAX,
                offset -> goodsMarkService
                        .page(new ListQuery("", "", false, 1, ROWS_MAX, offset))
                        .rows(),
                one -> new GoodsMarkAnswer(
                        one.id(),
                        one.mark(),
                        one.title(),
                        one.words(),
                        one.who(),
                        one.markedAt(),
                        Optional.of(one.liftedAt()).filter(at -> at > 0),
                        one.items()));
    }

    @POST
    @Consumes("application/json")
    @Operation(
            operationId = "markGoods",
            summary = "Mark goods as lost, stolen or testers",
            description = "NONE lifts the marks of the named goods. Consumers' pages follow at once.")
    @RequestBody(content = @Content(example = """
            {"mark": "STOLEN", "by": "DESPATCH", "goods": ["DN-80417"]}
            """))
    @APIResponseSchema(value = GoodsMarkOutcome.class, responseCode = "200")
    public Response mark(GoodsMarkRequest request) {
        MarkTargetInput goods = new MarkTargetInput(
                CaseRequestParsing.constant(
                        MarkTargetInput.Kind.class, "by", request.by().orElse("CODES")),
                String.join("\n", request.goods()));
        return switch (goodsMarkService.mark(
                goods,
                CaseRequestParsing.constant(GoodsMarkKind.class, "mark", request.mark()),
                request.words().orElse(""))) {
            case GoodsMarkService.Marked marked ->
                Response.ok(new GoodsMarkOutcome(marked.id(), marked.items(), marked.sold()))
                        .build();
            case GoodsMarkService.NotMarked not ->
                RestResponses.refused(
                        "NOT_MARKED",
                        "Nothing was stored",
                        not.refusals().stream()
                                .map(refusal -> RestResponses.Fault.of(refusal.subject(), refusal))
                                .toList());
        };
    }

    @DELETE
    @Path("{id}")
    @Operation(operationId = "liftGoodsMark", summary = "Lift a mark from all its goods")
    @APIResponse(responseCode = "204", description = "Lifted")
    public Response lift(@PathParam("id") String id) {
        if (!goodsMarkService.lift(CaseRequestParsing.id(id))) {
            throw RequestValidation.notFound();
        }
        return Response.noContent().build();
    }
}
