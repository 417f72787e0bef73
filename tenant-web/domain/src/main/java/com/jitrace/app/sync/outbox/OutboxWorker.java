package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.background.BackgroundExecutor;
import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Sends the outboxes that have open rows, until it is interrupted; a database that fails holds up only its own organisation. */
@ApplicationScoped
public class OutboxWorker implements BackgroundWorker, ScheduledTask {
    private static final Logger LOG = Logger.getLogger(OutboxWorker.class.getName());
    private static final Duration ASK_AGAIN = Duration.ofMillis(100);
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final Outbox outbox;
    private final OutboxRoundScheduler rounds;
    private final OutboxRepository outboxRepository;

    /** When the next round of each organisation with open rows is due, by {@link System#nanoTime}. */
    private final Map<OrganisationId, Long> dueAt = new LinkedHashMap<>();

    private final Map<OrganisationId, OutboxGatheringWindow> gatherings = new HashMap<>();

    @Inject
    OutboxWorker(
            Outbox outbox,
            OutboxSender sending,
            Clock clock,
            BackgroundExecutor background,
            OutboxRepository outboxRepository) {
        this.outbox = outbox;
        this.rounds = new OutboxRoundScheduler(sending::round, background, clock);
        this.outboxRepository = outboxRepository;
    }

    @Override
    public void start(Threads threads) {
        threads.start("sending", this::send);
    }

    private void send() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                long now = System.nanoTime();
                long wait = dueAt.values().stream()
                        .mapToLong(due -> due - now)
                        .min()
                        .orElse(IDLE.toNanos());
                outbox.awaitChanges(Duration.ofNanos(wait)).forEach(this::changed);
                List.copyOf(dueAt.keySet()).forEach(this::sendIfDue);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void changed(Outbox.Change change) {
        OrganisationId organisation = change.organisation();
        long now = System.nanoTime();
        OutboxGatheringWindow next = gatherings.merge(
                organisation,
                OutboxGatheringWindow.first(now),
                (last, first) -> last.withDecisionAt(now, change.limits()));
        dueAt.put(organisation, next.roundAt());
    }

    private void sendIfDue(OrganisationId organisation) {
        if (Objects.requireNonNull(dueAt.get(organisation)) - System.nanoTime() > 0) {
            return;
        }
        gatherings.computeIfPresent(organisation, (same, gathering) -> gathering.begin());
        if (mayWait(organisation)) {
            dueAt.put(organisation, System.nanoTime() + ASK_AGAIN.toNanos());
        } else {
            dueAt.remove(organisation);
            gatherings.remove(organisation);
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
