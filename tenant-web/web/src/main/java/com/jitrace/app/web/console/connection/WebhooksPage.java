package com.jitrace.app.web.console.connection;

import com.jitrace.app.exchange.webhook.ChatSettings;
import com.jitrace.app.exchange.webhook.Webhook;
import com.jitrace.app.exchange.webhook.WebhookAttempt;
import com.jitrace.app.exchange.webhook.WebhookLogEntry;
import com.jitrace.app.exchange.webhook.WebhookLogService;
import com.jitrace.app.exchange.webhook.WebhookResendService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the webhooks, or shows one with its log; sends tests, and messages again. */
@Named
@RequestScoped
public class WebhooksPage {
    private @Nullable List<WebhookLogService.Listed> rows;
    private boolean offered;
    private final WebhookLogService webhookLogService;
    private final WebhookResendService webhookResendService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    WebhooksPage(
            WebhookLogService webhookLogService,
            WebhookResendService webhookResendService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.webhookLogService = webhookLogService;
        this.webhookResendService = webhookResendService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        offered = webhookLogService.isOffered();
    }

    public boolean isOffered() {
        return offered;
    }

    /** With an id in the address, only that one. */
    public List<WebhookLogService.Listed> rows() {
        if (!offered) {
            return List.of();
        }
        if (rows == null) {
            rows = pageAddress.text("id").isEmpty()
                    ? webhookLogService.all()
                    : webhookLogService.find(pageAddress.text("id")).stream().toList();
        }
        return rows;
    }

    public List<Webhook> chosen() {
        return pageAddress.text("id").isEmpty()
                ? List.of()
                : rows().stream().map(WebhookLogService.Listed::webhook).toList();
    }

    public DatabasePagedListSource<WebhookLogEntry> log() {
        return query -> webhookLogService.log(
                pageAddress.text("id"),
                Stream.of(WebhookLogEntry.State.values())
                        .filter(state -> state.name().equals(pageAddress.text("state")))
                        .findFirst(),
                query);
    }

    void reload() {
        rows = null;
    }

    public boolean isOn(Webhook webhook) {
        return webhook.state() == Webhook.State.ON;
    }

    /** The name of its state, or FAILING. */
    public String state(Webhook webhook) {
        return isOn(webhook) && webhook.failures() > 0
                ? "FAILING"
                : webhook.state().name();
    }

    public boolean isChatChosen() {
        return chosen().stream().anyMatch(webhook -> webhook.chat().isPresent());
    }

    public String types(Webhook webhook) {
        if (webhook.chat().isPresent()) {
            ChatSettings chat = webhook.chat().get();
            return Stream.concat(
                            Stream.of("webhook.format." + chat.format()),
                            chat.topics().stream().map(topic -> "webhook.topic." + topic))
                    .map(consolePageContext::say)
                    .collect(Collectors.joining(" · "));
        }
        if (webhook.source() == Webhook.Source.SUBSCRIPTION) {
            return consolePageContext.say("webhook.subscription");
        }
        return webhook.types().isEmpty()
                ? consolePageContext.say("webhook.all-types")
                : String.join(", ", webhook.types());
    }

    public String next(WebhookLogEntry message) {
        return chosen().stream()
                .filter(webhook -> isOn(webhook) && message.state() == WebhookLogEntry.State.PENDING)
                .map(webhook -> consolePageContext.say(
                        "webhook.next", consolePageContext.minute(Math.max(message.dueAt(), webhook.pausedUntil()))))
                .findFirst()
                .orElse("");
    }

    public String outcome(WebhookAttempt attempt) {
        return !attempt.failure().isEmpty()
                ? consolePageContext.say(attempt.failure())
                : consolePageContext.say("webhook.answered", attempt.status(), attempt.millis());
    }

    public @Nullable String test(String id) {
        Optional<WebhookAttempt> attempt = webhookResendService.test(id);
        reload();
        if (attempt.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("webhook.unknown"));
        }
        return attempt.get().succeeded()
                ? consolePageContext.go("connections?id=" + id, "webhook.test-taken")
                : consolePageContext.refuse(consolePageContext.say("webhook.test-failed", outcome(attempt.get())));
    }

    public @Nullable String replay(String message) {
        return queued(pageAddress.text("id"), webhookResendService.replay(pageAddress.text("id"), message));
    }

    public @Nullable String replayUndelivered(String id) {
        return queued(id, webhookResendService.replayUndelivered(id));
    }

    private @Nullable String queued(String id, Optional<Long> count) {
        return count.isPresent()
                ? consolePageContext.go("connections?id=" + id, "webhook.queued", count.get())
                : consolePageContext.refuse(consolePageContext.say("webhook.unknown"));
    }
}
