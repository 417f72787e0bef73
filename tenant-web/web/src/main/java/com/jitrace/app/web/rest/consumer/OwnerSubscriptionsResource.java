package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.message.OwnerMessagePreferences;
import com.jitrace.app.consumer.message.OwnerSubscriptionService;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Where an owner wants to be told about an item (docs/protect/owner-messages.md). */
@Path("items/{gtin}/{serial}/subscriptions")
@Produces("application/json")
@RequestScoped
public class OwnerSubscriptionsResource {
    public record ReceivedNews(
            String title,
            String text,
            @Schema(description = "Milliseconds since 1970") long sentAt) {}

    public record OwnerSubscriptions(
            @Schema(description = "The SHA-256 of each push subscription as it was sent")
            List<String> phones,

            Optional<String> mail,
            boolean mailConfirmed,

            @Schema(description = "Whether this installation sends mail")
            boolean mailAvailable,

            @Schema(description = "Whether the owner wants the brand's news")
            boolean news,

            List<ReceivedNews> received) {
        static OwnerSubscriptions of(OwnerRequestResult<OwnerMessagePreferences> answer) {
            OwnerMessagePreferences choices = OwnerRequestSupport.granted(answer);
            return new OwnerSubscriptions(
                    choices.phones(),
                    choices.mail(),
                    choices.mailConfirmed(),
                    choices.mailAvailable(),
                    choices.news(),
                    choices.received().stream()
                            .map(one -> new ReceivedNews(one.title(), one.text(), one.sentAt()))
                            .toList());
        }
    }

    @Inject
    private OwnerRequestSupport ownerRequestSupport;

    @Inject
    private OwnerSubscriptionService ownerSubscriptionService;

    @Inject
    private AnonymousRateLimits visitors;

    @Inject
    private HttpServletRequest http;

    @POST
    @Path("readings")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "readOwnerSubscriptions", summary = "See where an owner is told", description = """
            Signed with the act subscriptions; for is empty.

            **All requests about messages**

            Each path under `items/{gtin}/{serial}/subscriptions/` takes a [signed \
            request](/manual/docs/spec/owners.md#requests) that ends within 10 minutes, and returns the choices.

            | path | `act` | `for` |
            |---|---|---|
            | `readings` | `subscriptions` | "" |
            | `push` | `push` | the subscription's `endpoint`, `p256dh` and `auth`, separated by spaces |
            | `mail` | `mail` | the address, a space, and 32 to 64 secret hex digits in lower case |
            | `news` | `news` | `yes` or `no`; it applies while the item has a phone or an address |
            | `endings` | `unsubscribe` | `push` or `mail` |

            Items of one brand with the same address and secret share a confirmation. The app's secret is \
            `derive(secret, "mail/" ‖ brand's name)`. `GET /owner-messages/push-key` gives the key to subscribe \
            with. A push message is the JSON `{kind,tag,title,body,link}`.\
            """)
    public OwnerSubscriptions read(@BeanParam ItemPathParameters address, OwnerSignedRequest request) {
        return OwnerSubscriptions.of(
                ownerSubscriptionService.read(ownerRequestSupport.item(address), request.signed()));
    }

    @POST
    @Path("push")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "subscribeOwnerByPush",
            summary = "Send messages to a phone",
            description = "Signed with the act push; for is endpoint, p256dh and auth, separated by spaces.")
    public OwnerSubscriptions addPhone(
            @BeanParam ItemPathParameters address, OwnerSignedRequest request, @BeanParam ResponseLanguage language) {
        return OwnerSubscriptions.of(ownerSubscriptionService.addPhone(
                ownerRequestSupport.item(address), request.signed(), language.ofConsumer()));
    }

    @POST
    @Path("mail")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "subscribeOwnerByMail",
            summary = "Send messages to a mail address",
            description = "Signed with the act mail; for is the address, a space and 32 to 64 secret hex digits.")
    public OwnerSubscriptions setMail(
            @BeanParam ItemPathParameters address, OwnerSignedRequest request, @BeanParam ResponseLanguage language) {
        OwnerRequestSupport.unlessTooSoon(visitors.giveMailAddress(ClientAddress.of(http)));
        return OwnerSubscriptions.of(ownerSubscriptionService.setMail(
                ownerRequestSupport.item(address), request.signed(), language.ofConsumer()));
    }

    @POST
    @Path("news")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "chooseOwnerNews",
            summary = "Choose to get the brand's news",
            description = "Signed with the act news; for is yes or no.")
    public OwnerSubscriptions chooseNews(@BeanParam ItemPathParameters address, OwnerSignedRequest request) {
        return OwnerSubscriptions.of(
                ownerSubscriptionService.chooseNews(ownerRequestSupport.item(address), request.signed()));
    }

    @POST
    @Path("endings")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "unsubscribeOwner",
            summary = "Erase an owner's phones or address",
            description = "Signed with the act unsubscribe; for is push or mail.")
    public OwnerSubscriptions erase(@BeanParam ItemPathParameters address, OwnerSignedRequest request) {
        return OwnerSubscriptions.of(
                ownerSubscriptionService.erase(ownerRequestSupport.item(address), request.signed()));
    }
}
