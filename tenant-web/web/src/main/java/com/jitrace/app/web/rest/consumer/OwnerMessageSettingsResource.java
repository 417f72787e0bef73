package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.message.OwnerMailConfirmationService;
import com.jitrace.app.consumer.message.PushAddressRenewalService;
import com.jitrace.app.consumer.push.PushIdentity;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** What messages to owners need apart from an item. A token is sent in the body, because URLs are logged. */
@Path("owner-messages")
@Produces("application/json")
@RequestScoped
public class OwnerMessageSettingsResource {
    public record PushKey(
            @Schema(description = "A browser's applicationServerKey, in base64url")
            String key) {}

    public record OwnerMailChoice(
            @Schema(description = "The end of the letter's link")
            String token,

            OwnerMailConfirmationService.MailChoice choice) {}

    public record PushRenewal(
            @Schema(description = "The first five symbols of the owner's codes; at most 100")
            List<String> batches,

            @Schema(description = "The former endpoint, p256dh and auth, separated by spaces")
            String earlier,

            @Schema(description = "The new ones") String renewed) {}

    @Inject
    private PushAddressRenewalService pushAddressRenewalService;

    @Inject
    private PushIdentity identity;

    @Inject
    private OwnerMailConfirmationService ownerMailConfirmationService;

    @Inject
    private AnonymousRateLimits visitors;

    @Inject
    private HttpServletRequest http;

    @GET
    @Path("push-key")
    @Operation(operationId = "getPushKey", summary = "Get the key for a push subscription")
    public PushKey key() {
        return new PushKey(identity.publicKey());
    }

    @POST
    @Path("mail-choices")
    @Consumes("application/json")
    @Operation(operationId = "answerOwnerMail", summary = "Confirm or erase an address by its link")
    public void answer(OwnerMailChoice request) {
        OwnerRequestSupport.unlessTooSoon(visitors.useLink(ClientAddress.of(http)));
        OwnerRequestSupport.granted(ownerMailConfirmationService.answer(request.token(), request.choice()));
    }

    @POST
    @Path("push-renewals")
    @Consumes("application/json")
    @Operation(operationId = "renewOwnerPush", summary = "Replace a push subscription")
    public void renew(PushRenewal request) {
        OwnerRequestSupport.unlessTooSoon(visitors.useLink(ClientAddress.of(http)));
        OwnerRequestSupport.granted(pushAddressRenewalService.renew(
                request.batches().stream().map(BatchRef::new).toList(), request.earlier(), request.renewed()));
    }
}
