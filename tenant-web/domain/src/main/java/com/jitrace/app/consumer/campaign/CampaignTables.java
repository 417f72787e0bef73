package com.jitrace.app.consumer.campaign;

import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class CampaignTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("campaign").exported().versioned(),
                DatabaseTable.ofOrganisation("voucher").exported());
    }

    @Produces
    static FeatureUsageProbe useOfCampaign() {
        return new FeatureUsageProbe(OptionalBrandFeature.AFTER_SALES, "SELECT 1 FROM campaign");
    }
}
