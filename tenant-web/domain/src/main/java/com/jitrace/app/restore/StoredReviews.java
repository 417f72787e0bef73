package com.jitrace.app.restore;

import com.jitrace.app.consumer.availability.RestoreGap;
import com.jitrace.app.consumer.availability.RestoreReviews;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Tells verdicts which restores their brand has not reviewed. */
@ApplicationScoped
class StoredReviews implements RestoreReviews {
    private static final QueryCache.Query<List<Long>> OPEN = new QueryCache.Query<>("restore_review");

    private final QueryCache cache;

    @Inject
    StoredReviews(QueryCache cache) {
        this.cache = cache;
    }

    @Override
    public boolean isOpen(Session session, RestoreGap gap) {
        return cache.get(
                        session,
                        OPEN,
                        List.of(),
                        () -> Sql.of("SELECT restored_at FROM restore_review WHERE reviewed_at = 0")
                                .list(session, row -> row.getLong(1)))
                .contains(gap.restoredAt());
    }
}
