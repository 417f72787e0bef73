package com.jitrace.app.web.rest.webhook;

import com.jitrace.app.exchange.webhook.ChatServiceKind;
import com.jitrace.app.exchange.webhook.ChatSettings;
import com.jitrace.app.exchange.webhook.Webhook;
import com.jitrace.app.exchange.webhook.WebhookLogService;
import com.jitrace.app.organisation.notification.NotificationTopic;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(
        name = "WebhookAnswer",
        description = "An address that gets signed messages; times are milliseconds since 1970, or 0")
public record WebhookResponse(
        String id,

        @Schema(description = "EVENTS, SUBSCRIPTION for one of EPCIS, or NOTIFICATIONS for a chat")
        String source,

        String label,

        @Schema(description = "Of a chat, only its beginning")
        String url,

        List<String> types,

        @Schema(description = "ON, or why it is off: OFF, GONE, FAILED, ACCESS_ENDED")
        String state,

        long deliveredAt,
        long failingSince,
        long pending,
        @Schema(description = "Messages that were given up") long failed,
        @Schema(description = "Of a chat") Optional<ChatServiceKind> format,
        Optional<List<NotificationTopic>> topics,
        Optional<String> language) {
    static WebhookResponse of(WebhookLogService.Listed listed) {
        Webhook webhook = listed.webhook();
        return new WebhookResponse(
                webhook.id(),
                webhook.source().name(),
                webhook.label(),
                webhook.url(),
                webhook.types(),
                webhook.state().name(),
                webhook.deliveredAt(),
                webhook.failingSince(),
                listed.pending(),
                listed.failed(),
                webhook.chat().map(ChatSettings::format),
                webhook.chat().map(ChatSettings::topics),
                webhook.chat().map(chat -> chat.language().tag()));
    }
}
