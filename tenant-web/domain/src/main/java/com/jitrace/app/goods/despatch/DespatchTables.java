package com.jitrace.app.goods.despatch;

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
class DespatchTables implements TableOwner {
    private static final Duration DESPATCH_KEPT = Duration.ofDays(3_650);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("despatch")
                        .exported()
                        .deletedAfter(DESPATCH_KEPT, "changed_at", "differs = FALSE"),
                DatabaseTable.ofOrganisation("despatch_entry").exported());
    }

    @Produces
    static FeatureUsageProbe useOfDespatch() {
        return new FeatureUsageProbe(OptionalBrandFeature.DESPATCHES, "SELECT 1 FROM despatch");
    }
}
