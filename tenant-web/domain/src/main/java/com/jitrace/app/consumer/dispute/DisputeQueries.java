package com.jitrace.app.consumer.dispute;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class DisputeQueries {

    private final Session session;

    @Inject
    DisputeQueries(Session session) {
        this.session = session;
    }

    static Sql ofBuyer(OwnableItem item, String key) {
        return Sql.of("item = ? AND buyer_key = ? AND buyer_key <> ''", item.id(), Sql.ascii(key));
    }

    void eraseBuyerWords(OwnableItem item, String key) {
        Sql.of("UPDATE owner_dispute SET buyer_words = '' WHERE ?", ofBuyer(item, key))
                .execute(session);
    }

    void setHolderWords(String strip, String ownableItemId) {
        Sql.of("UPDATE owner_dispute SET holder_words = ? WHERE item = ? AND decision = 'OPEN'", strip, ownableItemId)
                .execute(session);
    }
}
