package com.jitrace.app.organisation.notification;

/** Learns of the notifications for groups of people, never of those for one person or about security. */
public interface NotificationListener {
    /**
     * Called in the transaction that stores the notification, in its organisation's database.
     *
     * @param key the same if the notification is made again
     */
    void notified(NotificationTopic topic, NewNotification news, String key);
}
