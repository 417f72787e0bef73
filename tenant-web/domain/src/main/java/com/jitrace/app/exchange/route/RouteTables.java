package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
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
    static FeatureUse useOfRoute() {
        return new FeatureUse(Feature.ROUTES, "SELECT 1 FROM route");
    }
}
