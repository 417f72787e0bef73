package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.notification.NotificationTopic;
import com.jitrace.app.text.Language;
import java.util.List;

/** Which notifications a group chat gets, and how. */
public record ChatSettings(ChatServiceKind format, Language language, List<NotificationTopic> topics) {
    public ChatSettings {
        topics = topics.stream().distinct().sorted().toList();
    }
}
