package com.jitrace.app.web.rest.part;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.consent.SupplyConsent;
import com.jitrace.app.supply.consent.SupplyConsentService;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** A maker's decisions on who may supply its products to which manufacturer. */
@Path("supply-consents")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class MakerSupplyConsentsResource {
    private static final int ROWS_MAX = 200;

    public record SupplyConsentAnswer(
            String id,
            String product,
            String gtin,
            @Schema(description = "Its name") String sender,
            @Schema(description = "Its name") String customer,

            @Schema(description = "Goods can be supplied with ALLOWED, and with UNCONFIRMED, which comes of an upgrade")
            SupplyConsent.SupplyConsentState state,

            @Schema(description = "Whether there is a supply that can be voided")
            boolean supplied,

            @Schema(description = "A request about it that waits for a second administrator")
            Optional<String> approval,

            @Schema(description = "Milliseconds since 1970") long changedAt,

            @Schema(description = "When supplied items were last recalled by a customer")
            Optional<Long> recalledAt) {
        static SupplyConsentAnswer of(SupplyConsentService.ListedConsent listed) {
            SupplyConsent consent = listed.consent();
            return new SupplyConsentAnswer(
                    consent.getId(),
                    consent.getProductId().value(),
                    listed.names().gtin(),
                    listed.names().sender(),
                    listed.names().customer(),
                    consent.getState(),
                    consent.isSupplied(),
                    listed.approval(),
                    consent.getChangedAt(),
                    Optional.of(consent.getRecalledAt()).filter(at -> at > 0));
        }
    }

    public record SupplyDecisionAsked(String approval) {}

    @Inject
    private SupplyConsentService consents;

    @GET
    @Operation(operationId = "listSupplyConsents", summary = "List who supplies your products, or asks to")
    @APIResponseSchema(value = SupplyConsentAnswer[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(ROWS_MAX, offset -> consents.list(offset, ROWS_MAX), SupplyConsentAnswer::of);
    }

    @POST
    @Path("{id}/grants")
    @Operation(
            operationId = "allowSupply",
            summary = "Allow or confirm a supply",
            description = "Another administrator must approve it.")
    @APIResponseSchema(value = SupplyDecisionAsked.class, responseCode = "202")
    public Response allow(@PathParam("id") String id) {
        return answer(consents.askToAllow(id));
    }

    @POST
    @Path("{id}/endings")
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "endSupplyConsent", summary = "Decline a supply, or stop further ones")
    public void end(@PathParam("id") String id) {
        if (!consents.end(id)) {
            throw RequestValidation.notFound();
        }
    }

    @POST
    @Path("{id}/voidings")
    @Operation(
            operationId = "voidSupply",
            summary = "Void all that was supplied",
            description = "Another administrator must approve it.")
    @APIResponseSchema(value = SupplyDecisionAsked.class, responseCode = "202")
    public Response voidSupply(@PathParam("id") String id) {
        return answer(consents.askToVoid(id));
    }

    private static Response answer(SupplyConsentService.Outcome outcome) {
        return switch (outcome) {
            case SupplyConsentService.Asked asked ->
                Response.accepted(new SupplyDecisionAsked(asked.approval())).build();
            case SupplyConsentService.NotAsked not ->
                RestResponses.refused(
                        "HINDERED", "It cannot be done now", List.of(RestResponses.Fault.of("", not.code())));
            case SupplyConsentService.Unknown unknown -> throw RequestValidation.notFound();
        };
    }
}
