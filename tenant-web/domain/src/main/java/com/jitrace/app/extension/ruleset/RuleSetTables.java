package com.jitrace.app.extension.ruleset;

import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class RuleSetTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofOrganisation("rule_set").exported().versioned());
    }

    @Produces
    static FeatureUsageProbe useOfRuleSet() {
        return new FeatureUsageProbe(OptionalBrandFeature.PACKS, "SELECT 1 FROM rule_set WHERE content <> ''");
    }
}
