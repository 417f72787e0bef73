package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.background.BackgroundExecutor;
import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;

/** Sends the outboxes that have open rows, until it is interrupted; a database that fails holds up only its own organisation. */
@ApplicationScoped
public class OutboxWorker implements BackgroundWorker, ScheduledTask {
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final Outbox outbox;
    private final OutboxRoundScheduler rounds;
    private final OutboxRepository outboxRepository;

    @Inject
    OutboxWorker(
            Outbox outbox,
            OutboxSender sending,
            Clock clock,
            BackgroundExecutor background,
            OutboxRepository outboxRepository) {
        this.outbox = outbox;
        this.rounds = new OutboxRoundScheduler(sending::round, background, clock, System::nanoTime);
        this.outboxRepository = outboxRepository;
    }

    @Override
    public void start(Threads threads) {
        threads.start("outbox-changes", this::passOnChanges);
        threads.start("sending", rounds::serve);
    }

    private void passOnChanges() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                outbox.awaitChanges(IDLE).forEach(change -> rounds.changed(change.organisation(), change.limits()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> outboxRepository.any() ? look.now() : NEVER;
    }

    /** Takes up the statements that a restart or another web node left unsent. */
    @Override
    public void run(OrganisationId organisation) {
        outbox.wake(organisation);
    }
}
