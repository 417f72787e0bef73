package com.jitrace.app.web.rest.webhook;

import com.jitrace.app.exchange.webhook.ChatServiceKind;
import com.jitrace.app.exchange.webhook.ChatSettings;
import com.jitrace.app.exchange.webhook.ChatWebhookForm;
import com.jitrace.app.exchange.webhook.WebhookForm;
import com.jitrace.app.exchange.webhook.WebhookLogEntry;
import com.jitrace.app.exchange.webhook.WebhookLogService;
import com.jitrace.app.exchange.webhook.WebhookResendService;
import com.jitrace.app.exchange.webhook.WebhookService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.notification.NotificationTopic;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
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
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** The organisation's webhooks, for its administrators. Reading needs the scope too, because an address may hold a secret. */
@Path("webhooks")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class WebhooksResource {
    @AcceptsFieldsOf(WebhookResponse.class)
    public record WebhookRequest(
            String url,
            Optional<String> label,

            @Schema(description = "Like alert.raised or entry.*; all if none is named")
            Optional<List<String>> types,

            @Schema(
                    description =
                            "Makes it a group chat, which gets notifications instead of events; it cannot be changed")
            Optional<ChatServiceKind> format,

            @Schema(description = "Of a chat; all if left out")
            Optional<List<NotificationTopic>> topics,

            @Schema(description = "Of a chat: en, which is the default, or zh-CN")
            Optional<String> language,

            @Schema(description = "Of a chat in DingTalk or Feishu that asks for signed messages")
            Optional<String> signingSecret) {
        WebhookForm form() {
            if (topics.isPresent() || language.isPresent() || signingSecret.isPresent()) {
                throw RequestValidation.wrongForm("format", "named beside topics, language or signingSecret");
            }
            return new WebhookForm(label.orElse(""), url, types.orElse(List.of()));
        }

        ChatWebhookForm chatForm(ChatServiceKind service) {
            if (!types.orElse(List.of()).isEmpty()) {
                throw RequestValidation.wrongForm("types", "left out for a chat, which has topics");
            }
            Language chosen = Language.named(language.orElse("en"))
                    .orElseThrow(() -> RequestValidation.wrongForm("language", "en or zh-CN"));
            return new ChatWebhookForm(
                    label.orElse(""),
                    url,
                    signingSecret.orElse(""),
                    new ChatSettings(service, chosen, topics.orElseGet(() -> List.of(NotificationTopic.values()))));
        }
    }

    public record WebhookSecret(
            String id,

            @Schema(description = "It cannot be shown again; empty for a chat")
            SecretText secret) {}

    @Schema(description = "One message, or those of a time span; without either, all that are not delivered")
    public record ReplayRequest(
            Optional<String> message,
            @Schema(description = "Milliseconds since 1970") Optional<Long> from,
            Optional<Long> until) {}

    public record ReplayAnswer(
            @Schema(description = "How many were queued") long messages) {}

    @Inject
    private WebhookService webhookService;

    @Inject
    private WebhookLogService webhookLogService;

    @Inject
    private WebhookResendService webhookResendService;

    @GET
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "listWebhooks", summary = "List webhooks")
    public List<WebhookResponse> all() {
        return webhookLogService.all().stream().map(WebhookResponse::of).toList();
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "addWebhook", summary = "Add a webhook")
    @RequestBody(content = @Content(example = """
            {"url": "https://erp.example.com/hooks", "types": ["alert.raised", "despatch.*"]}
            """))
    @APIResponseSchema(value = WebhookSecret.class, responseCode = "201")
    public Response add(WebhookRequest request) {
        WebhookService.Outcome outcome = request.format()
                .map(request::chatForm)
                .map(webhookService::add)
                .orElseGet(() -> webhookService.add(request.form()));
        return switch (outcome) {
            case WebhookService.Added added -> created(added.id(), added.secret());
            case WebhookService.NotSaved not -> refused(not);
        };
    }

    @GET
    @Path("{id}")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "readWebhook", summary = "Read a webhook")
    public WebhookResponse one(@PathParam("id") String id) {
        return webhookLogService.find(id).map(WebhookResponse::of).orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("{id}")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "changeWebhook", summary = "Replace address, name and types")
    @APIResponseSchema(value = WebhookResponse.class, responseCode = "200")
    public Response change(@PathParam("id") String id, WebhookRequest request) {
        requireFound(webhookLogService.find(id).isPresent());
        Optional<WebhookService.NotSaved> fault = request.format().isPresent()
                ? webhookService.change(id, request.chatForm(request.format().get()))
                : webhookService.change(id, request.form());
        return fault.map(WebhooksResource::refused)
                .orElseGet(() -> Response.ok(one(id)).build());
    }

    @DELETE
    @Path("{id}")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "deleteWebhook", summary = "Delete a webhook and its log")
    public void delete(@PathParam("id") String id) {
        requireFound(webhookService.delete(id));
    }

    @POST
    @Path("{id}/enablings")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "enableWebhook", summary = "Switch a webhook on")
    public void enable(@PathParam("id") String id) {
        requireFound(webhookService.switchOn(id));
    }

    @POST
    @Path("{id}/disablings")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "disableWebhook", summary = "Switch a webhook off")
    public void disable(@PathParam("id") String id) {
        requireFound(webhookService.switchOff(id));
    }

    @POST
    @Path("{id}/secrets")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "rotateWebhookSecret", summary = "Make a new secret")
    @APIResponseSchema(value = WebhookSecret.class, responseCode = "201")
    public Response rotate(@PathParam("id") String id) {
        if (webhookLogService
                .find(id)
                .filter(listed -> listed.webhook().chat().isPresent())
                .isPresent()) {
            return refused(new WebhookService.NotSaved("", "webhook.no-own-secret"));
        }
        return created(id, webhookService.rotateSecret(id).orElseThrow(RequestValidation::notFound));
    }

    @POST
    @Path("{id}/tests")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "testWebhook", summary = "Send a test and wait for the answer")
    public WebhookDelivery.DeliveryAttempt test(@PathParam("id") String id) {
        return webhookResendService
                .test(id)
                .map(WebhookDelivery.DeliveryAttempt::of)
                .orElseThrow(RequestValidation::notFound);
    }

    @GET
    @Path("{id}/deliveries")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "listWebhookDeliveries", summary = "List messages and attempts")
    @APIResponseSchema(value = WebhookDelivery[].class, responseCode = "200")
    public Response log(
            @PathParam("id") String id,
            @QueryParam("state") @Parameter(description = "PENDING, DELIVERED or FAILED") @Nullable String state,
            @BeanParam PageParameters slice) {
        requireFound(webhookLogService.find(id).isPresent());
        Optional<WebhookLogEntry.State> wanted = Stream.of(WebhookLogEntry.State.values())
                .filter(one -> one.name().equalsIgnoreCase(state))
                .findFirst();
        if (state != null && wanted.isEmpty()) {
            throw RequestValidation.refuse(
                    "FIELD_FORM", "The parameter \"state\" must be PENDING, DELIVERED or FAILED.");
        }
        return slice.list(
                ListQuery.PAGE_ROWS_MAX,
                offset -> webhookLogService
                        .log(id, wanted, ListQuery.skipping(offset))
                        .rows(),
                WebhookDelivery::of);
    }

    @POST
    @Path("{id}/replays")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.EXCHANGE)
    @Operation(operationId = "replayWebhook", summary = "Send messages again")
    public ReplayAnswer replay(@PathParam("id") String id, ReplayRequest request) {
        return queue(id, request).map(ReplayAnswer::new).orElseThrow(RequestValidation::notFound);
    }

    private Optional<Long> queue(String id, ReplayRequest request) {
        boolean span = request.from().isPresent() || request.until().isPresent();
        if (request.message().isEmpty()) {
            return span
                    ? webhookResendService.replayBetween(
                            id, request.from().orElse(0L), request.until().orElse(Long.MAX_VALUE))
                    : webhookResendService.replayUndelivered(id);
        }
        if (span) {
            throw RequestValidation.wrongForm("message", "left out beside a time span");
        }
        return webhookResendService.replay(id, request.message().get()).filter(count -> count > 0);
    }

    private static void requireFound(boolean found) {
        if (!found) {
            throw RequestValidation.notFound();
        }
    }

    private static Response created(String id, String secret) {
        return Response.status(Response.Status.CREATED)
                .entity(new WebhookSecret(id, new SecretText(secret)))
                .build();
    }

    private static Response refused(WebhookService.NotSaved not) {
        if (not.code().equals(WebhookService.UNKNOWN_TYPE)) {
            throw RequestValidation.unknownEventType(not.argument());
        }
        return RestResponses.refused(
                "NOT_STORED", "Nothing was stored", List.of(RestResponses.Fault.of(not.field(), not.code())));
    }
}
