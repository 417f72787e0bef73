package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemJson;
import com.jitrace.app.consumer.ownership.OwnerActSubmitter;
import com.jitrace.app.consumer.ownership.OwnerLostStolenService;
import com.jitrace.app.consumer.ownership.OwnerTextEraser;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import com.jitrace.chain.entry.OwnerSignedStatement;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** An item's owner: who it is, and the owner's words (docs/spec/owners.md). */
@Path("items/{gtin}/{serial}")
@Produces("application/json")
@RequestScoped
public class OwnersResource {
    public record OwnerFlag(
            @Schema(enumeration = {"stolen", "found", "withdraw", "veto", "renounce"})
            String act,

            @Schema(description = "The owner's signature, in base64 (docs/spec/entries.md)")
            String sig) {}

    @Inject
    private OwnerRequestSupport ownerRequestSupport;

    @Inject
    private OwnerActSubmitter ownerActSubmitter;

    @Inject
    private OwnerLostStolenService ownerLostStolenService;

    @Inject
    private ChainRulesVersion rules;

    @Inject
    private OwnerTextEraser ownerTextEraser;

    @GET
    @Path("owner")
    @Operation(operationId = "getOwner", summary = "Get the owner, and the data to sign for a change")
    @APIResponseSchema(value = OwnableItemResponse.class, responseCode = "200")
    public JsonObject owner(@BeanParam ItemPathParameters address, @BeanParam ResponseLanguage language) {
        OwnableItem item = ownerRequestSupport.item(address);
        return OwnableItemJson.withCode(
                item, language.ofConsumer(), rules.haveRenounce(), ownerActSubmitter.isWaiting(item));
    }

    @POST
    @Path("flags")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "flagItem",
            summary = "Record an owner's statement, such as stolen",
            description =
                    "The item is stolen or found; withdraw voids open offers, veto stops a recovery, and renounce gives the item up.")
    @APIResponseSchema(value = OwnerActAcceptedResponse.class, responseCode = "202")
    public Response flag(@BeanParam ItemPathParameters address, OwnerFlag request) {
        OwnerSignedStatement.Kind kind = Stream.of(OwnerSignedStatement.Kind.values())
                .filter(one -> one.written().equals(request.act()))
                .findFirst()
                .orElseThrow(() -> RequestValidation.refuse(
                        "FIELD_FORM", "The act is stolen, found, withdraw, veto or renounce."));
        return OwnerRequestSupport.waiting(
                ownerLostStolenService.flag(ownerRequestSupport.item(address), kind, request.sig()));
    }

    @POST
    @Path("erasures")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "eraseOwnerWords",
            summary = "Erase what owners typed",
            description = "Signed with the act erase; for is empty.")
    public void erase(@BeanParam ItemPathParameters address, OwnerSignedRequest request) {
        OwnerRequestSupport.granted(ownerTextEraser.erase(ownerRequestSupport.item(address), request.signed()));
    }
}
