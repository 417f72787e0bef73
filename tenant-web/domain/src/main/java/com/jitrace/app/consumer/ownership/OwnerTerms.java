package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
import com.jitrace.app.organisation.upkeep.Term;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;

/** Says how long the words of owners are kept when nobody erases them. */
@ApplicationScoped
class OwnerTerms {
    private static final Duration UNDECIDED_KEPT = Duration.ofDays(365);

    @Produces
    Term ofRecoveries() {
        return new Term("owner_recovery", List.of("id"), "asked_at", "decision = 'ASKED'", UNDECIDED_KEPT);
    }

    @Produces
    Term ofProofLinks() {
        return new Term("owner_link", List.of("id"), "not_after", "TRUE", Duration.ZERO);
    }

    @Produces
    static FeatureUse useOfOwnerRecovery() {
        return new FeatureUse(Feature.RECOVERIES, "SELECT 1 FROM owner_recovery");
    }
}
