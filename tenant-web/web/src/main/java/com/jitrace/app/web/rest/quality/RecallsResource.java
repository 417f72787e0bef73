package com.jitrace.app.web.rest.quality;

import com.jitrace.app.consumer.message.RecallOwnersReachedService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.recall.AssemblyRecallService;
import com.jitrace.app.supply.recall.RecallImpact;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.assembly.UnnamedGoodsResponses;
import com.jitrace.app.web.rest.quality.RecallTextFields.RecallTranslation;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.entry.RecallScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Recalls of the signed-in brand. A recall or its lifting is requested here, and another administrator decides. */
@Path("recalls")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class RecallsResource {
    public record RecallGoods(
            Optional<String> lot,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> product)
            implements RecallGoodsFields {}

    public record RecallRequest(
            Optional<String> lot,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> product,
            String reason,
            String remedy,
            Optional<List<RecallTranslation>> translations)
            implements RecallGoodsFields, RecallTextFields {}

    public record ContentsRecallRequest(
            @Schema(description = "An item, a lot or a batch")
            String of,

            String reason,
            String remedy,
            Optional<List<RecallTranslation>> translations)
            implements RecallTextFields {}

    @Schema(description = "The items that a recall covers, by their present state")
    public record RecallEffect(
            long items,

            @Schema(description = "By ISO 3166-2 region, which is empty where none was recorded")
            Map<String, Long> sold,

            @Schema(description = "Unsold items by their holder's party")
            Map<String, Long> held,

            @Schema(description = "Shipped and not received")
            long onTheWay,

            long notReleased,

            @Schema(description = "Parts that are built into another item")
            long builtIn,

            @Schema(description = "Cancelled or destroyed") long cancelled) {
        static RecallEffect of(RecallImpact effect) {
            return new RecallEffect(
                    effect.items(),
                    effect.sold(),
                    effect.held(),
                    effect.onTheWay(),
                    effect.notReleased(),
                    effect.builtIn(),
                    effect.cancelled());
        }
    }

    public record RecallAnswer(
            @Schema(description = "Another administrator decides it at /approvals/{id}")
            String approval,

            RecallEffect reach) {}

    public record ContentsRecallAnswer(
            @Schema(description = "Another administrator decides each at /approvals/{id}")
            List<String> approvals,

            long items) {}

    @Schema(description = "Counts items, because owners have no accounts")
    public record RecallOwners(
            long recall,

            @Schema(description = "The recalled goods in words")
            String subject,

            @Schema(description = "Items that have an owner now")
            long registered,

            @Schema(description = "A push service has accepted the message")
            long pushed,

            @Schema(description = "Not pushed, but accepted by the mail server")
            long mailed,

            long waiting,
            long failed) {}

    @Inject
    private RecallOwnersReachedService recallOwnersReachedService;

    @Inject
    private RecallService recallService;

    @Inject
    private AssemblyRecallService assemblyRecallService;

    @POST
    @Path("simulations")
    @Operation(
            operationId = "simulateRecall",
            summary = "See what a recall would reach",
            description = "Writes nothing.")
    public RecallEffect simulate(RecallGoods request) {
        return recallService
                .simulate(scopesToRecall(request))
                .map(RecallEffect::of)
                .orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Operation(operationId = "requestRecall", summary = "Ask for a recall", description = """
            The answer is an `approval`, which another administrator must decide. `lot` selects the lots with that \
            number across all products; add `product` to select only one product's. `unit` also covers items that \
            have since left the unit.\
            """)
    @RequestBody(content = @Content(example = """
            {"lot": "L-224", "reason": "The seal may leak.", "remedy": "Return it to the shop for a refund."}
            """))
    @APIResponseSchema(value = RecallAnswer.class, responseCode = "202")
    public Response recall(RecallRequest request) {
        RecallNotice notice = request.notice(request.translations().orElse(List.of()));
        return answer(recallService.ask(scopesToRecall(request), notice));
    }

    @GET
    @Path("owners")
    @Operation(operationId = "listRecallOwners", summary = "See how many owners the recalls in force reached")
    public List<RecallOwners> owners() {
        return recallService.published().stream()
                .filter(recall -> !recall.lifted())
                .flatMap(recall -> recallOwnersReachedService.count(recall.id()).stream()
                        .map(reach -> new RecallOwners(
                                recall.id(),
                                recall.subject(),
                                reach.registered(),
                                reach.pushed(),
                                reach.mailed(),
                                reach.waiting(),
                                reach.failed())))
                .toList();
    }

    @POST
    @Path("contents")
    @Operation(operationId = "requestContentsRecall", summary = "Ask to recall all that contains something")
    @APIResponseSchema(value = ContentsRecallAnswer.class, responseCode = "202")
    public Response contents(ContentsRecallRequest request) {
        return switch (assemblyRecallService.ask(
                request.of(), request.notice(request.translations().orElse(List.of())))) {
            case AssemblyRecallService.Asked asked ->
                Response.accepted(new ContentsRecallAnswer(asked.approvalIds(), asked.items()))
                        .build();
            case AssemblyRecallService.NotAsked not
            when not.code().equals("recall.too-much") ->
                RestResponses.refused("TOO_MUCH", "Nothing was asked", List.of(RestResponses.Fault.of("", not.code())));
            case AssemblyRecallService.NotAsked not ->
                throw UnnamedGoodsResponses.of(assemblyRecallService.choices(request.of()));
        };
    }

    @POST
    @Path("lifts")
    @Operation(
            operationId = "requestRecallLift",
            summary = "Ask for the end of a recall",
            description = "Lifts it for exactly these goods.")
    @APIResponseSchema(value = RecallAnswer.class, responseCode = "202")
    public Response lift(RecallGoods request) {
        List<RecallScope> scopes = scopes(request);
        return answer(recallService.askToLift(
                request.lot().or(request::unit).isPresent() ? recallService.toLift(scopes) : scopes));
    }

    private static Response answer(RecallService.Asking asking) {
        return switch (asking) {
            case RecallService.Asked asked ->
                Response.accepted(new RecallAnswer(asked.approvalId(), RecallEffect.of(asked.effect())))
                        .location(URI.create("/api/v1/approvals/" + asked.approvalId()))
                        .build();
            case RecallService.NotAsked not
            when not.code().equals("recall.unknown-goods") -> throw RequestValidation.notFound();
            case RecallService.NotAsked not ->
                RestResponses.refused("NO_GOODS", "Nothing was asked", List.of(RestResponses.Fault.of("", not.code())));
        };
    }

    private List<RecallScope> scopesToRecall(RecallGoodsFields goods) {
        if (recallService.isAmbiguous(goods.lot().orElse(""), goods.product().map(ProductId::new))) {
            throw new WebApplicationException(RestResponses.refused(
                    "SEVERAL_LOTS",
                    "The number fits several lots",
                    List.of(RestResponses.Fault.of("lot", "recalls.several-lots"))));
        }
        return scopes(goods);
    }

    private List<RecallScope> scopes(RecallGoodsFields goods) {
        return goods.lot()
                .or(goods::unit)
                .map(name -> recallService.named(name, goods.product().map(ProductId::new)))
                .orElseGet(() -> List.of(scope(goods)));
    }

    private static RecallScope scope(RecallGoodsFields goods) {
        try {
            if (goods.batch().isEmpty()) {
                return new RecallScope.OfProduct(RequestValidation.text(goods.product(), "product"));
            }
            String batch = goods.batch().get();
            return goods.first().isPresent()
                    ? new RecallScope.OfItems(List.of(new BatchItems(
                            batch, IndexRanges.of(goods.first().get(), RequestValidation.whole(goods.last(), "last")))))
                    : new RecallScope.OfBatch(batch);
        } catch (MalformedStatementException e) {
            // a text that is neither an id nor a batch reference cannot name goods
            throw RequestValidation.notFound();
        }
    }
}
