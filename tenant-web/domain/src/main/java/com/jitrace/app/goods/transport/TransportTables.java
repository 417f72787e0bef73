package com.jitrace.app.goods.transport;

import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class TransportTables implements TableOwner {
    /** Positions also tell where a driver was. A transport is older than its other rows, so it goes first. */
    private static final Duration TRANSPORT_KEPT = Duration.ofDays(365);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("transport").exported().deletedAfter(TRANSPORT_KEPT, "created_at"),
                DatabaseTable.ofControlDatabase("transport_brand").deletedAfter(TRANSPORT_KEPT, "changed_at"),
                DatabaseTable.ofOrganisation("transport_item").exported(),
                DatabaseTable.ofOrganisation("transport_leg")
                        .exported()
                        .withKey("transport_id", "last_number")
                        .deletedAfter(TRANSPORT_KEPT, "created_at"),
                DatabaseTable.ofOrganisation("transport_note")
                        .exported()
                        .withKey("hash")
                        .deletedAfter(TRANSPORT_KEPT, "due_at"),
                DatabaseTable.ofOrganisation("waypoint")
                        .exported()
                        .withKey("transport_id", "number")
                        .deletedAfter(TRANSPORT_KEPT, "stored_at"));
    }

    @Produces
    static FeatureUsageProbe useOfTransport() {
        return new FeatureUsageProbe(OptionalBrandFeature.TRANSPORTS, "SELECT 1 FROM transport");
    }
}
