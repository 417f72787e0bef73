package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.mail.MailSettings;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.NotificationListener;
import com.jitrace.app.organisation.notification.NotificationTopic;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** Queues a notification's sentence and link for each group chat that has chosen its topic. */
@ApplicationScoped
class ChatNotificationListener implements NotificationListener {
    private final WebhookRepository webhookRepository;
    private final WebhookMessageQueue webhookMessageQueue;
    private final MailSettings mailSettings;
    private final Clock clock;
    private final WebhookMessageRepository webhookMessageRepository;

    @Inject
    ChatNotificationListener(
            WebhookRepository webhookRepository,
            WebhookMessageQueue webhookMessageQueue,
            MailSettings mailSettings,
            Clock clock,
            WebhookMessageRepository webhookMessageRepository) {
        this.webhookMessageRepository = webhookMessageRepository;
        this.webhookRepository = webhookRepository;
        this.webhookMessageQueue = webhookMessageQueue;
        this.mailSettings = mailSettings;
        this.clock = clock;
    }

    @Override
    public void notified(NotificationTopic topic, NewNotification news, String key) {
        for (WebhookEntity webhook : webhookRepository.chats()) {
            webhook.getChat().filter(chat -> chat.topics().contains(topic)).ifPresent(chat -> {
                Texts texts = Texts.in(chat.language());
                String sentence =
                        news.critical() ? texts.say("webhook.critical", news.sentence(texts)) : news.sentence(texts);
                // it may have been deleted meanwhile
                if (webhookRepository.lock(webhook.getId()).isPresent()) {
                    webhookMessageRepository.add(
                            webhook.getId(), List.of(message(news.kind(), key, sentence, news.link())), clock.millis());
                }
                webhookMessageQueue.wakeAfterCommit();
            });
        }
    }

    NewWebhookMessage test(String webhook, ChatSettings chat, String key) {
        return message(
                WebhookMessageRepository.TEST, key, Texts.in(chat.language()).say("webhook.chat-test"), page(webhook));
    }

    NewWebhookMessage keepAlive(String webhook, ChatSettings chat, String key) {
        return message(
                "webhook.keep-alive", key, Texts.in(chat.language()).say("webhook.chat-keep-alive"), page(webhook));
    }

    private static String page(String webhook) {
        return "/console/connections.xhtml?id=" + webhook;
    }

    /** A group can admit only messages with a keyword, so each has the same first word. A partner's words cannot begin a line of their own. */
    private NewWebhookMessage message(String type, String key, String sentence, String link) {
        String line = sentence.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
        return new NewWebhookMessage(type, key, "[JiTrace] " + line + "\n" + mailSettings.site() + link, Map.of());
    }
}
