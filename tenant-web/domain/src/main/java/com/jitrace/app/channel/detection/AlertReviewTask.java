package com.jitrace.app.channel.detection;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Looks for late shipments and faded alerts of a brand that has goods overdue, lost or on hold, or open alerts. */
@ApplicationScoped
class AlertReviewTask implements ScheduledTask {
    private static final Duration EACH_WHILE_IN_USE = Duration.ofMinutes(1);
    private static final Duration EACH_WHILE_IDLE = Duration.ofHours(1);

    private final ShipmentAlertListener shipmentAlertListener;
    private final Clock clock;
    private final AlertDetectionQueries alertDetectionQueries;
    private final Map<OrganisationId, Long> reviewedAt = new ConcurrentHashMap<>();

    @Inject
    AlertReviewTask(
            ShipmentAlertListener shipmentAlertListener, Clock clock, AlertDetectionQueries alertDetectionQueries) {
        this.shipmentAlertListener = shipmentAlertListener;
        this.clock = clock;
        this.alertDetectionQueries = alertDetectionQueries;
    }

    /** Only a brand's rows name a product. */
    @Override
    public Schedule schedule(OrganisationId organisation) {

        return look -> Math.max(
                alertDetectionQueries.nextReviewAt(),
                reviewedAt.getOrDefault(organisation, 0L)
                        + (look.inUse() ? EACH_WHILE_IN_USE : EACH_WHILE_IDLE).toMillis());
    }

    @Override
    public void run(OrganisationId organisation) {
        shipmentAlertListener.review(organisation);
        reviewedAt.put(organisation, clock.millis());
    }
}
