package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class RouteTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("route").exported(),
                DatabaseTable.ofOrganisation("route_receipt").exported().deletedAfter(RouteReceipt.KEPT, "changed_at"));
    }

    @Produces
    static FeatureUsageProbe useOfRoute() {
        return new FeatureUsageProbe(OptionalBrandFeature.ROUTES, "SELECT 1 FROM route");
    }
}
