package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class ScanAnalysisTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("alert_threshold").exported(),
                DatabaseTable.ofOrganisation("channel_sum"),
                DatabaseTable.ofOrganisation("channel_sum_progress"),
                DatabaseTable.ofOrganisation("check_day").exported().versioned(),
                DatabaseTable.ofOrganisation("first_check"),
                DatabaseTable.ofOrganisation("item_check").exported(),
                DatabaseTable.ofOrganisation("item_check_city").exported(),
                DatabaseTable.ofOrganisation("item_check_day").exported(),
                DatabaseTable.ofOrganisation("item_check_sum").exported(),
                DatabaseTable.ofOrganisation("item_sighting").exported());
    }

    @Produces
    static FeatureUsageProbe useOfAlertThreshold() {
        return new FeatureUsageProbe(OptionalBrandFeature.THRESHOLDS, "SELECT 1 FROM alert_threshold");
    }
}
