package com.jitrace.app.organisation.notification;

import com.jitrace.app.text.Texts;

/**
 * The content of a notification.
 *
 * @param kind key of the text, for example "refused"
 * @param argument for the text: the key of another text or a plain word, up to 200 characters
 * @param link page of the console, beginning with "/console/"
 * @param critical whether a chat marks it as such; the page behind the link shows that anyway
 */
public record NewNotification(String kind, String argument, String link, boolean critical) {
    static final int ARGUMENT_CHARACTERS_MAX = 200;

    public NewNotification(String kind, String argument, String link) {
        this(kind, argument, link, false);
    }

    public NewNotification {
        if (!kind.matches("[a-z.-]{1,40}") || !link.startsWith("/console/")) {
            throw new IllegalArgumentException("not news: " + kind + " " + link);
        }
        argument = argument.substring(0, Math.min(argument.length(), ARGUMENT_CHARACTERS_MAX));
    }

    public String sentence(Texts texts) {
        return Notification.sentence(kind, argument, texts);
    }
}
