package com.jitrace.app.web.console.connection;

import com.jitrace.app.exchange.webhook.Webhook;
import com.jitrace.app.exchange.webhook.WebhookForm;
import com.jitrace.app.exchange.webhook.WebhookService;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds, changes, switches and deletes a webhook. */
@Named
@RequestScoped
public class WebhookEditor {
    private String label = "";
    private String url = "";
    private String types = "";
    private String secret = "";
    private final WebhookService webhookService;
    private final WebhooksPage webhooksPage;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    WebhookEditor(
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
        for (Webhook webhook : webhooksPage.chosen()) {
            label = webhook.label();
            url = webhook.url();
            types = String.join(", ", webhook.types());
        }
    }

    /** The secret that this request has made, or "". */
    public String secret() {
        return secret;
    }

    public @Nullable String save() {
        WebhookForm form = new WebhookForm(
                label,
                url,
                Stream.of(SpellingNormaliser.plain(types).split("[\\s,;、]+"))
                        .filter(type -> !type.isEmpty())
                        .toList());
        String id = pageAddress.text("id");
        if (!id.isEmpty()) {
            Optional<WebhookService.NotSaved> fault = webhookService.change(id, form);
            return fault.isPresent()
                    ? refuse(fault.get())
                    : consolePageContext.go("connections?id=" + id, "webhook.saved");
        }
        return switch (webhookService.add(form)) {
            case WebhookService.NotSaved not -> refuse(not);
            case WebhookService.Added added -> {
                secret = added.secret();
                webhooksPage.reload();
                yield null;
            }
        };
    }

    public @Nullable String rotate() {
        secret = webhookService.rotateSecret(pageAddress.text("id")).orElse("");
        return secret.isEmpty() ? unknown() : null;
    }

    public @Nullable String switchOn(String id) {
        return webhookService.switchOn(id)
                ? consolePageContext.go("connections?id=" + id, "webhook.switched-on")
                : unknown();
    }

    public @Nullable String switchOff(String id) {
        return webhookService.switchOff(id)
                ? consolePageContext.go("connections?id=" + id, "webhook.switched-off")
                : unknown();
    }

    public @Nullable String delete() {
        return webhookService.delete(pageAddress.text("id"))
                ? consolePageContext.go("connections", "webhook.deleted")
                : unknown();
    }

    private @Nullable String refuse(WebhookService.NotSaved not) {
        return consolePageContext.refuseAt(not.field(), consolePageContext.say(not.code(), not.argument()));
    }

    private @Nullable String unknown() {
        return consolePageContext.refuse(consolePageContext.say("webhook.unknown"));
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

    public String getTypes() {
        return types;
    }

    public void setTypes(@Nullable String types) {
        this.types = types == null ? "" : types;
    }
}
