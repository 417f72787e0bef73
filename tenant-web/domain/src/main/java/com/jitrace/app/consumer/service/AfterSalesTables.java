package com.jitrace.app.consumer.service;

import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class AfterSalesTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("service_entry").exported(),
                DatabaseTable.ofOrganisation("service_part").exported(),
                DatabaseTable.ofOrganisation("warranty").exported(),
                DatabaseTable.ofOrganisation("workshop").exported());
    }

    @Produces
    static FeatureUsageProbe useOfServiceEntry() {
        return new FeatureUsageProbe(OptionalBrandFeature.SERVICE_BOOK, "SELECT 1 FROM service_entry");
    }

    @Produces
    static FeatureUsageProbe useOfWorkshop() {
        return new FeatureUsageProbe(OptionalBrandFeature.SERVICE_BOOK, "SELECT 1 FROM workshop");
    }

    @Produces
    static FeatureUsageProbe useOfWarranty() {
        return new FeatureUsageProbe(OptionalBrandFeature.AFTER_SALES, "SELECT 1 FROM warranty");
    }
}
