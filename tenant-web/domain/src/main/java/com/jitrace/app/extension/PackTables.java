package com.jitrace.app.extension;

import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class PackTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("pack_choice").exported().versioned(),
                DatabaseTable.ofOrganisation("pack_cursor"),
                DatabaseTable.ofControlDatabase("pack_label"));
    }

    @Produces
    static FeatureUsageProbe useOfPackChoice() {
        return new FeatureUsageProbe(OptionalBrandFeature.PACKS, "SELECT 1 FROM pack_choice");
    }
}
