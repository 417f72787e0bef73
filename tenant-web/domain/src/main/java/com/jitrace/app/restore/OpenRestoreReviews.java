package com.jitrace.app.restore;

import com.jitrace.app.consumer.availability.RestoreDataGap;
import com.jitrace.app.consumer.availability.RestoreReviews;
import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Tells verdicts which restores their brand has not reviewed. */
@ApplicationScoped
class OpenRestoreReviews implements RestoreReviews {
    private static final QueryCache.Query<List<Long>> OPEN = new QueryCache.Query<>("restore_review");

    private final QueryCache cache;
    private final RestoreRepository restoreRepository;

    @Inject
    OpenRestoreReviews(QueryCache cache, RestoreRepository restoreRepository) {
        this.cache = cache;
        this.restoreRepository = restoreRepository;
    }

    @Override
    public boolean isOpen(RestoreDataGap gap) {
        return cache.get(OPEN, List.of(), restoreRepository::openReviews).contains(gap.restoredAt());
    }
}
