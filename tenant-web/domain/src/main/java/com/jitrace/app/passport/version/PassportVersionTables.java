package com.jitrace.app.passport.version;

import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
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
    static FeatureUse useOfPassportVersion() {
        return new FeatureUse(Feature.PASSPORTS, "SELECT 1 FROM passport_version");
    }

    @Produces
    static FeatureUse useOfPassportDraft() {
        return new FeatureUse(Feature.PASSPORTS, "SELECT 1 FROM passport_draft");
    }
}
