package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class OwnerMessageTables implements TableOwner {
    private static final Duration UNCONFIRMED_KEPT = Duration.ofDays(7);

    private static final Duration MESSAGES_KEPT = Duration.ofDays(90);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("brand_news").exported(),
                DatabaseTable.ofOrganisation("owner_contact")
                        .deletedAfter(UNCONFIRMED_KEPT, "created_at", "confirmed = FALSE"),
                DatabaseTable.ofOrganisation("owner_message")
                        // messages of recalls stay, because the brand counts them
                        .deletedAfter(MESSAGES_KEPT, "created_at", "kind <> 'RECALL'"));
    }

    @Produces
    static FeatureUsageProbe useOfOwnerContact() {
        return new FeatureUsageProbe(OptionalBrandFeature.AFTER_SALES, "SELECT 1 FROM owner_contact");
    }
}
