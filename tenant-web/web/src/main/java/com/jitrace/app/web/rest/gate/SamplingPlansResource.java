package com.jitrace.app.web.rest.gate;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.gate.AqlSamplingPlan;
import com.jitrace.app.supply.gate.LotSamplingPlan;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.receiving.SamplingPlanService;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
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
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The part numbers' own plans for sampling lots. */
@Path("sampling-plans")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class SamplingPlansResource {
    @Schema(description = "It has sampleSize and acceptanceNumber, or level and aql")
    public record SamplingPlanAnswer(
            String product,
            Optional<Integer> sampleSize,
            Optional<Integer> acceptanceNumber,
            Optional<AqlSamplingPlan.Level> level,
            Optional<String> aql) {
        static SamplingPlanAnswer of(String product, LotSamplingPlan plan) {
            return switch (plan) {
                case LotSamplingPlan.Fixed fixed ->
                    new SamplingPlanAnswer(
                            product,
                            Optional.of(fixed.sampleSize()),
                            Optional.of(fixed.acceptanceNumber()),
                            Optional.empty(),
                            Optional.empty());
                case AqlSamplingPlan standard ->
                    new SamplingPlanAnswer(
                            product,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(standard.level()),
                            Optional.of(standard.aql()));
            };
        }
    }

    @AcceptsFieldsOf(SamplingPlanAnswer.class)
    public record SamplingPlanRequest(
            @Schema(description = "Parts of each lot that are measured")
            Optional<Integer> sampleSize,

            @Schema(description = "With sampleSize: the most parts that may fail; 0 if left out")
            Optional<Integer> acceptanceNumber,

            @Schema(
                    enumeration = {"S1", "S2", "S3", "S4", "I", "II", "III"},
                    description = "With aql: the inspection level of ISO 2859-1; II if left out")
            Optional<String> level,

            @Schema(
                    description =
                            "In place of sampleSize: the acceptance quality limit as the standard prints it, from 0.065 to 10")
            Optional<String> aql)
            implements RequestWithAlternatives {
        @Override
        public Set<String> unused(Set<String> sent) {
            return sent.contains("aql") ? Set.of("sampleSize", "acceptanceNumber") : Set.of("level");
        }

        private LotSamplingPlan plan() {
            try {
                return aql.isPresent()
                        ? new AqlSamplingPlan(AqlSamplingPlan.Level.valueOf(level.orElse("II")), aql.get())
                        : new LotSamplingPlan.Fixed(
                                RequestValidation.whole(sampleSize, "sampleSize"), acceptanceNumber.orElse(0));
            } catch (IllegalArgumentException misformed) {
                throw RequestValidation.refuse(
                        "SAMPLING",
                        "Give a \"sampleSize\" from 1 to " + SamplingPlan.N_MAX
                                + " with a smaller \"acceptanceNumber\", or a \"level\" of "
                                + List.of(AqlSamplingPlan.Level.values()) + " with an \"aql\" of "
                                + AqlSamplingPlan.LIMITS + ".");
            }
        }
    }

    @Inject
    private SamplingPlanService samplingPlanService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    @Operation(operationId = "listSamplingPlans", summary = "List the part numbers' own sampling plans")
    public List<SamplingPlanAnswer> all() {
        return samplingPlanService.all().stream()
                .flatMap(one -> one
                        .plan()
                        .map(plan -> SamplingPlanAnswer.of(one.product().value(), plan))
                        .stream())
                .toList();
    }

    @POST
    @Path("{product}")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "setSamplingPlan",
            summary = "Give a part number its own sampling plan",
            description = "It holds at each gate. One failure more than the acceptance number stops the lot.")
    @APIResponse(responseCode = "204", description = "Saved")
    public Response set(@PathParam("product") String product, SamplingPlanRequest request) {
        return answer(product, samplingPlanService.set(new ProductId(product), Optional.of(request.plan())));
    }

    @DELETE
    @Path("{product}")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "removeSamplingPlan", summary = "Let a part number follow each gate's plan")
    @APIResponse(responseCode = "204", description = "Removed")
    public Response remove(@PathParam("product") String product) {
        return answer(product, samplingPlanService.set(new ProductId(product), Optional.empty()));
    }

    private static Response answer(String product, SamplingPlanService.Outcome outcome) {
        return switch (outcome) {
            case SAVED -> Response.noContent().build();
            case NO_PART_NUMBER -> throw RequestValidation.notFound();
            case NOTHING_TO_MEASURE ->
                RestResponses.refused(
                        "SAMPLING",
                        "The plan was not saved",
                        List.of(RestResponses.Fault.of(product, "receiving.plan." + outcome)));
        };
    }
}
