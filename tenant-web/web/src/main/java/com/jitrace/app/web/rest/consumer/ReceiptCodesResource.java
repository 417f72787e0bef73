package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.ownership.PurchaseReceiptCodeService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;

/** The link that a till prints as a QR code on the buyer's receipt. */
@Path("receipt-codes")
@Produces("application/json")
@Consumes("application/json")
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.CLERK})
public class ReceiptCodesResource {
    public record ReceiptCodeRequest(
            @Schema(description = "The item's code, or the address on its label")
            String code,

            @Schema(description = "The hidden code; needed if a partner took the item back without having sold it")
            Optional<String> inner) {}

    public record ReceiptCodeAnswer(
            @Schema(description = "A secret for the buyer: it registers the item")
            SecretText url,

            @Schema(description = "Like 2026-12-24T10:00:00Z")
            String expires) {}

    @Inject
    private PurchaseReceiptCodeService purchaseReceiptCodeService;

    @POST
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "issueReceiptCode", summary = "Hand a sold item to its buyer", description = """
            For the seller, within 30 minutes after the sale became final. A second code replaces the first.

            If a partner ever took the item back without having sold it, send its hidden code as `inner`, or the \
            answer is `HIDDEN_CODE_NEEDED`.\
            """)
    @RequestBody(content = @Content(example = """
            {"code": "7F3KQXSJM1BPHGQSPCDN"}
            """))
    public ReceiptCodeAnswer issue(ReceiptCodeRequest request) {
        PurchaseReceiptCodeService.ReceiptCode code = OwnerRequestSupport.granted(
                purchaseReceiptCodeService.issue(request.code(), request.inner().orElse("")));
        return new ReceiptCodeAnswer(code.url(), code.expires().toString());
    }
}
