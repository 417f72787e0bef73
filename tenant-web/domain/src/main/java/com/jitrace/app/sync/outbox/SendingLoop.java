package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.background.BackgroundExecutor;
import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Sends outboxes until it is interrupted; a database that fails holds up only its own organisation. It looks into every organisation's outbox at the start and every 30 seconds, and into
 * changed ones at once.
 */
@ApplicationScoped
public class SendingLoop implements BackgroundWorker {
    private static final Logger LOG = Logger.getLogger(SendingLoop.class.getName());
    private static final long ASK_AGAIN_MILLIS = 100;
    private static final long IDLE_MILLIS = 2_000;

    /** How often it looks for statements that another web node left unsent. */
    private static final long LOOK_MILLIS = 30_000;

    private final Outbox outbox;
    private final SendingRounds rounds;
    private final Organisations organisations;
    private final Clock clock;

    @Inject
    SendingLoop(
            Outbox outbox,
            OutboxSender sending,
            Organisations organisations,
            Clock clock,
            BackgroundExecutor background) {
        this.outbox = outbox;
        this.rounds = new SendingRounds(sending::round, background, clock);
        this.organisations = organisations;
        this.clock = clock;
    }

    @Override
    public void start(Threads threads) {
        threads.start("sending", this::run);
    }

    private void run() {
        Set<OrganisationId> open = new LinkedHashSet<>();
        long lookAt = 0;
        while (!Thread.currentThread().isInterrupted()) {
            try {
                if (clock.millis() >= lookAt) {
                    organisations.all().stream().map(Organisation::id).forEach(open::add);
                    lookAt = clock.millis() + LOOK_MILLIS;
                }
                outbox.awaitChange(open.isEmpty() ? IDLE_MILLIS : ASK_AGAIN_MILLIS)
                        .ifPresent(open::add);
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "the outboxes could not be listed; trying again", e);
            }
            for (OrganisationId organisation : List.copyOf(open)) {
                if (!mayWait(organisation)) {
                    open.remove(organisation);
                }
            }
        }
    }

    private boolean mayWait(OrganisationId organisation) {
        try {
            return rounds.mayWait(organisation);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "no thread for sending for " + organisation + "; it is tried again", e);
            return true;
        }
    }
}
