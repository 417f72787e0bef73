package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.OutboxRow;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** What cases about ownership need to know of the outbox and of brands that have left. */
@Dependent
public class OwnershipQueries {

    private final Session session;

    @Inject
    OwnershipQueries(Session session) {
        this.session = session;
    }

    /** Whether an announcement is neither refused nor shown by the item yet. */
    public boolean isOnItsWay(long outboxId, OwnableItem item) {
        OutboxRow announcement = session.find(OutboxRow.class, outboxId);
        return announcement != null
                && announcement.state() != OutboxRow.State.REFUSED
                && (announcement.height() == 0
                        || announcement.height() > item.verdict().record().height());
    }

    void noteLapsedCases(OrganisationId brand) {
        Sql.of("UPDATE organisation SET lapsed_cases = 1 WHERE id = ?", brand.value())
                .execute(session);
    }

    List<OrganisationId> brandsWithLapsedCases() {
        return Sql.of("SELECT id FROM organisation WHERE kind = 'BRAND' AND (ended = 1 OR lapsed_cases = 1)")
                .list(session, row -> new OrganisationId(row.getString("id")));
    }
}
