package com.jitrace.app.organisation.notification;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import org.junit.jupiter.api.Test;

class NotificationTest {
    @Test
    void itemsAreCountedFromOneAndALotKeepsItsNumber() {
        assertThat(sentence("dispute-opened", "7F3KQ/11")).contains("7F3KQ no. 12 ");
        assertThat(sentence("approval.asked", "recall L2026/11")).endsWith("Recall L2026/11");
    }

    private static String sentence(String kind, String argument) {
        return new Notification("account", new NewNotification(kind, argument, "/console/tasks.xhtml"), 0)
                .sentence(Texts.in(Language.ENGLISH));
    }
}
