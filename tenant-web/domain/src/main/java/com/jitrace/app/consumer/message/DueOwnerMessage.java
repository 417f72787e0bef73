package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.credential.SecretTokens;
import java.util.List;

/** One message to one recipient, with a row and a contact for each item that it concerns. */
record DueOwnerMessage(OwnerMessageTopic topic, List<Long> rows, List<OwnerContact> contacts) {
    OwnerContact to() {
        return contacts.getFirst();
    }

    /** The same in each attempt, so that a phone or the mail queue can drop a second copy. */
    String id() {
        return SecretTokens.sha256(topic.kind() + " " + topic.name() + " " + to().token());
    }

    String link() {
        return to().appPath(
                        contacts.size() > 1 && topic.kind() == OwnerMessageTopic.Kind.RECALL
                                ? "items"
                                : topic.kind().screen + "/" + to().code());
    }
}
