package com.jitrace.app.consumer.dispute;

import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
import com.jitrace.app.organisation.upkeep.Term;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;

/** Says how long the words in a dispute are kept when the brand never decides. */
@ApplicationScoped
class DisputeTerm {
    private static final Duration WORDS_KEPT = Duration.ofDays(365);

    @Produces
    Term ofWords() {
        return new Term(
                        "owner_dispute",
                        List.of("id"),
                        "opened_at",
                        "(buyer_words <> '' OR holder_words <> '')",
                        WORDS_KEPT)
                .erasing("buyer_words = '', holder_words = ''");
    }

    @Produces
    static FeatureUse useOfOwnerDispute() {
        return new FeatureUse(Feature.DISPUTES, "SELECT 1 FROM owner_dispute");
    }
}
