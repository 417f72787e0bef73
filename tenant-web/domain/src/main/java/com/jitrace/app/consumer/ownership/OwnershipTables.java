package com.jitrace.app.consumer.ownership;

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
class OwnershipTables implements TableOwner {
    /** Long, because a list is needed on the day when a phone is lost. */
    private static final Duration UNUSED_KEPT = Duration.ofDays(3650);

    private static final Duration UNDECIDED_KEPT = Duration.ofDays(365);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("owner_act"),
                DatabaseTable.ofOrganisation("owner_claim_right"),
                DatabaseTable.ofOrganisation("owner_link").deletedAfter(Duration.ZERO, "not_after"),
                DatabaseTable.ofOrganisation("owner_offer"),
                DatabaseTable.ofOrganisation("owner_recovery")
                        .deletedAfter(UNDECIDED_KEPT, "asked_at", "decision = 'ASKED'"),
                DatabaseTable.ofControlDatabase("owner_shelf")
                        .withKey("name_hash")
                        .deletedAfter(UNUSED_KEPT, "used_at"));
    }

    @Produces
    static FeatureUsageProbe useOfOwnerRecovery() {
        return new FeatureUsageProbe(OptionalBrandFeature.RECOVERIES, "SELECT 1 FROM owner_recovery");
    }
}
