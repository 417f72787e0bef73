package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.mail.MailLane;
import com.jitrace.app.supply.recall.RecallCoverage;

/**
 * What a message is about. A recipient gets one message for a topic, however many of their items it concerns.
 *
 * @param name tells it from others of its kind
 */
record OwnerMessageTopic(Kind kind, String name) {
    enum Kind {
        RECALL("item"),
        NEW_KEY("item"),
        DISPUTE("item"),
        TAKER_READY("give"),
        SERVICE("item"),
        RESTORE("item"),
        NEWS("messages");

        /** Of the app, to which the message leads. */
        final String screen;

        Kind(String screen) {
            this.screen = screen;
        }

        MailLane lane() {
            return switch (this) {
                case RECALL, RESTORE -> MailLane.RECALL;
                case NEWS -> MailLane.NEWS;
                case NEW_KEY, DISPUTE, TAKER_READY, SERVICE -> MailLane.NOTIFICATION;
            };
        }

        boolean isUrgent() {
            return this != SERVICE && this != NEWS;
        }
    }

    static OwnerMessageTopic of(RecallCoverage recall) {
        return ofRecall(recall.blockTime(), recall.document());
    }

    static OwnerMessageTopic ofRecall(long blockTime, String document) {
        return new OwnerMessageTopic(Kind.RECALL, blockTime + ":" + document);
    }
}
