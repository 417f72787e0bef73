package com.jitrace.app.consumer.ownership;

import com.jitrace.app.sync.outbox.OutboxMessage;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** What cases about ownership need to know of the outbox . */
@Dependent
public class OwnershipOutboxQueries {

    private final Session session;

    @Inject
    OwnershipOutboxQueries(Session session) {
        this.session = session;
    }

    /** Whether an announcement is neither refused nor shown by the item yet. */
    public boolean isOnItsWay(long outboxId, OwnableItem item) {
        OutboxMessage announcement = session.find(OutboxMessage.class, outboxId);
        return announcement != null
                && announcement.state() != OutboxMessage.State.REFUSED
                && (announcement.height() == 0
                        || announcement.height() > item.verdict().record().height());
    }
}
