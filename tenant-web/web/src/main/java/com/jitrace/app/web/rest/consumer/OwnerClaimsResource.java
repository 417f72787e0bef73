package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.ownership.FirstOwnerClaimService;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.PurchaseDetails;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.web.rest.GuessProofOfWork;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** An item's first owner: the person who knows its hidden code (docs/spec/owners.md). */
@Path("items/{gtin}/{serial}/claims")
@Produces("application/json")
@RequestScoped
public class OwnerClaimsResource {
    public record HiddenCodeCheck(
            @Schema(description = "The hidden code") String inner) {}

    public record OwnerClaim(
            @Schema(description = "The hidden code, or a receipt code; empty for a key that the brand has accepted")
            String inner,

            @Schema(description = "The new owner's public key, in base64")
            String k,

            @Schema(description = "The claim, signed by that key (docs/spec/entries.md)")
            String sig,

            @Schema(description = "If no sale is recorded: where it was bought, as an ISO 3166-2 code")
            Optional<String> region,

            @Schema(description = "With a region: a known city in it, like Lyon or 汕头市")
            Optional<String> city,

            @Schema(description = "Required with a region: when it was bought, like 2026-12-24")
            Optional<String> day)
            implements RequestWithAlternatives {
        @Override
        public Set<String> unused(Set<String> sent) {
            return sent.contains("region") ? Set.of() : Set.of("city", "day");
        }

        Optional<PurchaseDetails> purchase() {
            try {
                return region.map(named -> new PurchaseDetails(
                        named, city.orElse(""), LocalDate.parse(RequestValidation.text(day, "day"))));
            } catch (DateTimeParseException e) {
                throw RequestValidation.refuse("FIELD_FORM", "The day is written like 2026-12-24.");
            }
        }
    }

    @Inject
    private OwnerRequestSupport ownerRequestSupport;

    @Inject
    private GuessProofOfWork guessProofOfWork;

    @Inject
    private FirstOwnerClaimService firstOwnerClaimService;

    @POST
    @Path("checks")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "checkHiddenCode",
            summary = "Compare the hidden code",
            description = "Records nothing, but wrong codes are counted and slow the client down.")
    public void check(@BeanParam ItemPathParameters address, HiddenCodeCheck request) {
        OwnableItem item = ownerRequestSupport.item(address);
        OwnerRequestSupport.granted(guessProofOfWork.hiddenCode(
                item, request.inner(), "", () -> firstOwnerClaimService.checkHiddenCode(item, request.inner())));
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "claimItem", summary = "Become the first owner", description = """
            A right hidden code is refused with `CONTRADICTS_RECORD` if the unsold item is missing, lost or recorded \
            far away, with `NOT_FOR_SALE` if it is not released, with `CODE_KNOWN` after a return, a dispute or one \
            of those two attempts, with `RECEIPT_NEEDED` if the buyer was given a receipt code, and with \
            `ALREADY_OWNED` if somebody was first. If the record names no territory, or the holder records nothing, \
            distance alone refuses nothing, but alerts the brand.\
            """)
    @APIResponseSchema(value = OwnerActAcceptedResponse.class, responseCode = "202")
    public Response claim(@BeanParam ItemPathParameters address, OwnerClaim request) {
        OwnableItem item = ownerRequestSupport.item(address);
        return OwnerRequestSupport.waiting(guessProofOfWork.hiddenCode(
                item,
                request.inner(),
                request.k(),
                () -> firstOwnerClaimService.claim(
                        item, request.inner(), request.k(), request.sig(), request.purchase())));
    }
}
