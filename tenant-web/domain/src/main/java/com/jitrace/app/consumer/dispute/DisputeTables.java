package com.jitrace.app.consumer.dispute;

import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class DisputeTables implements TableOwner {
    private static final Duration WORDS_KEPT = Duration.ofDays(365);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofOrganisation("owner_dispute")
                .erasedAfter(
                        WORDS_KEPT,
                        "opened_at",
                        "(buyer_words <> '' OR holder_words <> '')",
                        "buyer_words = '', holder_words = ''"));
    }

    @Produces
    static FeatureUsageProbe useOfOwnerDispute() {
        return new FeatureUsageProbe(OptionalBrandFeature.DISPUTES, "SELECT 1 FROM owner_dispute");
    }
}
