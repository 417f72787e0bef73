package com.jitrace.app.web.console.connection;

import com.jitrace.app.exchange.webhook.ChatServiceKind;
import com.jitrace.app.exchange.webhook.ChatSettings;
import com.jitrace.app.exchange.webhook.ChatWebhookForm;
import com.jitrace.app.exchange.webhook.Webhook;
import com.jitrace.app.exchange.webhook.WebhookService;
import com.jitrace.app.organisation.notification.NotificationTopic;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Adds or changes a webhook that is a group chat. Its stored address and secret never come back into the form. */
@Named
@RequestScoped
public class ChatEditor {
    private String format = "";
    private String label = "";
    private String url = "";
    private String signingSecret = "";
    private String language = "";
    private final Map<NotificationTopic, Boolean> topics = new EnumMap<>(NotificationTopic.class);

    private final WebhookService webhookService;
    private final WebhooksPage webhooksPage;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    ChatEditor(
            WebhookService webhookService,
            WebhooksPage webhooksPage,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.webhookService = webhookService;
        this.webhooksPage = webhooksPage;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        language = consolePageContext.text().language().tag();
        allTopics().forEach(topic -> topics.put(topic, topic != NotificationTopic.ADMINISTRATION));
        for (Webhook webhook : webhooksPage.chosen()) {
            label = webhook.label();
            webhook.chat().ifPresent(chat -> {
                format = chat.format().name();
                language = chat.language().tag();
                topics.replaceAll((topic, usual) -> chat.topics().contains(topic));
            });
        }
    }

    public List<ChatServiceKind> formats() {
        return List.of(ChatServiceKind.values());
    }

    public List<NotificationTopic> allTopics() {
        return List.of(NotificationTopic.values());
    }

    public List<Language> languages() {
        return Language.CONSOLE;
    }

    /** For a new chat, whose service is not chosen yet, and for one that can have a secret. */
    public boolean isSecretAsked() {
        return webhooksPage.chosen().stream()
                .flatMap(webhook -> webhook.chat().stream())
                .allMatch(chat -> chat.format().signs());
    }

    public @Nullable String save() {
        Optional<ChatServiceKind> service =
                formats().stream().filter(one -> one.name().equals(format)).findFirst();
        if (service.isEmpty()) {
            return consolePageContext.refuseAt("format", consolePageContext.say("webhook.no-format"));
        }
        ChatWebhookForm form = new ChatWebhookForm(
                label,
                url,
                signingSecret,
                new ChatSettings(
                        service.get(),
                        Language.named(language).orElse(Language.ENGLISH),
                        allTopics().stream()
                                .filter(topic -> topics.getOrDefault(topic, false))
                                .toList()));
        String id = pageAddress.text("id");
        if (!id.isEmpty()) {
            Optional<WebhookService.NotSaved> fault = webhookService.change(id, form);
            return fault.isPresent()
                    ? refuse(fault.get())
                    : consolePageContext.go("connections?id=" + id, "webhook.chat-saved");
        }
        return switch (webhookService.add(form)) {
            case WebhookService.NotSaved not -> refuse(not);
            case WebhookService.Added added ->
                consolePageContext.go("connections?id=" + added.id(), "webhook.chat-saved");
        };
    }

    private @Nullable String refuse(WebhookService.NotSaved not) {
        return consolePageContext.refuseAt(not.field(), consolePageContext.say(not.code()));
    }

    public Map<NotificationTopic, Boolean> getTopics() {
        return topics;
    }

    public String getFormat() {
        return format;
    }

    public void setFormat(@Nullable String format) {
        this.format = format == null ? "" : format;
    }

    public String getLabel() {
        return label;
    }

    public void setLabel(@Nullable String label) {
        this.label = label == null ? "" : label;
    }

    public String getUrl() {
        return url;
    }

    public void setUrl(@Nullable String url) {
        this.url = url == null ? "" : url;
    }

    public String getSigningSecret() {
        return signingSecret;
    }

    public void setSigningSecret(@Nullable String signingSecret) {
        this.signingSecret = signingSecret == null ? "" : signingSecret;
    }

    public String getLanguage() {
        return language;
    }

    public void setLanguage(@Nullable String language) {
        this.language = language == null ? "" : language;
    }
}
