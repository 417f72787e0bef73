package com.jitrace.app.channel.detection;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.Organisations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Looks for late shipments and faded alerts of each brand once a minute, until it is interrupted. */
@ApplicationScoped
public class ReviewLoop implements BackgroundWorker {
    private static final Logger LOG = Logger.getLogger(ReviewLoop.class.getName());
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final Organisations organisations;
    private final WatchingShipments shipments;

    @Inject
    ReviewLoop(Organisations organisations, WatchingShipments shipments) {
        this.organisations = organisations;
        this.shipments = shipments;
    }

    @Override
    public void start(Threads threads) {
        threads.start("alerts", this::run);
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.sleep(PAUSE);
                attempt(
                        "the brands",
                        () -> organisations.all().stream()
                                .filter(organisation -> organisation.kind() == Organisation.Kind.BRAND)
                                .map(Organisation::id)
                                .forEach(brand -> attempt(brand.value(), () -> shipments.review(brand))));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void attempt(String whose, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "the shipments of " + whose + " could not be reviewed; it is tried again", e);
        }
    }
}
