package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The thresholds that a brand has chosen for its alerts. */
@Dependent
public class AlertThresholdRepository {

    private final Session session;

    @Inject
    AlertThresholdRepository(Session session) {
        this.session = session;
    }

    /** Reads them in a transaction on the brand's database. */
    public AlertThresholds find() {
        return Sql.of(
                        "SELECT alert_points, amber_points, red_by_hand, diverted_items, diverted_percent FROM alert_threshold")
                .first(session, AlertThresholds.class)
                .orElse(AlertThresholds.DEFAULT);
    }

    public void store(AlertThresholds thresholds) {
        Sql.of(
                        "REPLACE INTO alert_threshold (id, alert_points, amber_points, red_by_hand, diverted_items, diverted_percent) VALUES (1, ?)",
                        List.of(
                                thresholds.alertPoints(),
                                thresholds.amberPoints(),
                                thresholds.redByHand(),
                                thresholds.divertedItems(),
                                thresholds.divertedPercent()))
                .execute(session);
    }
}
