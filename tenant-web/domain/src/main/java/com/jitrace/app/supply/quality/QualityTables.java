package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class QualityTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("quality_claim").exported(),
                DatabaseTable.ofOrganisation("quality_complaint").exported(),
                DatabaseTable.ofOrganisation("quality_notice").exported(),
                DatabaseTable.ofOrganisation("quality_notice_addition").exported(),
                DatabaseTable.ofOrganisation("quality_notice_file").exported(),
                DatabaseTable.ofOrganisation("quality_notice_item").exported(),
                DatabaseTable.ofOrganisation("quality_notice_step").exported(),
                DatabaseTable.ofOrganisation("quality_notice_telling").exported());
    }

    @Produces
    static FeatureUsageProbe useOfQualityNotice() {
        return new FeatureUsageProbe(OptionalBrandFeature.QUALITY_NOTICES, "SELECT 1 FROM quality_notice");
    }
}
