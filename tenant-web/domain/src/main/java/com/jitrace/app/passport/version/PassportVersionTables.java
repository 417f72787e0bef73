package com.jitrace.app.passport.version;

import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class PassportVersionTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("passport_draft").exported(),
                DatabaseTable.ofOrganisation("passport_version").exported().versioned());
    }

    @Produces
    static FeatureUsageProbe useOfPassportVersion() {
        return new FeatureUsageProbe(OptionalBrandFeature.PASSPORTS, "SELECT 1 FROM passport_version");
    }

    @Produces
    static FeatureUsageProbe useOfPassportDraft() {
        return new FeatureUsageProbe(OptionalBrandFeature.PASSPORTS, "SELECT 1 FROM passport_draft");
    }
}
