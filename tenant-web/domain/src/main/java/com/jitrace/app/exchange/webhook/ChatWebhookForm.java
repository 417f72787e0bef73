package com.jitrace.app.exchange.webhook;

import java.util.Optional;

/**
 * A group chat as typed.
 *
 * @param url when a chat is changed, "" or the shortened address keeps the stored one
 * @param signingSecret "" keeps the stored one, unless the address is new
 */
public record ChatWebhookForm(String label, String url, String signingSecret, ChatSettings settings) {
    public static final int SECRET_CHARACTERS_MAX = 200;

    public ChatWebhookForm {
        label = label.strip();
        url = url.strip();
        signingSecret = signingSecret.strip();
    }

    Optional<WebhookService.NotSaved> fault() {
        if (label.length() > WebhookForm.LABEL_CHARACTERS_MAX) {
            return Optional.of(new WebhookService.NotSaved("label", "webhook.label-length"));
        } else if (settings.topics().isEmpty()) {
            return Optional.of(new WebhookService.NotSaved("topics", "webhook.no-topics"));
        } else if (!signingSecret.isEmpty() && !settings.format().signs()) {
            return Optional.of(new WebhookService.NotSaved("signingSecret", "webhook.no-signature"));
        }
        return signingSecret.matches("[!-~]{0," + SECRET_CHARACTERS_MAX + "}")
                ? Optional.empty()
                : Optional.of(new WebhookService.NotSaved("signingSecret", "webhook.signing-secret-form"));
    }

    /** Its name and what is shown of its address. */
    WebhookForm asWebhook(ChatCredentials access) {
        return new WebhookForm(
                label,
                ChatCredentials.shown(access.address()),
                settings.topics().stream().map(Enum::name).toList());
    }

    @Override
    public String toString() {
        return label + " " + settings;
    }
}
