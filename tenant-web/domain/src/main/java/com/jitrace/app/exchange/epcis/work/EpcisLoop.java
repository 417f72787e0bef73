package com.jitrace.app.exchange.epcis.work;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.background.OrganisationQueue;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.Chore;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Lets organisations take turns at their tasks. */
@ApplicationScoped
public class EpcisLoop implements BackgroundWorker, Chore {
    /** How many documents are read at a time, and how many are worked on; each may take 100 MB. */
    public static final int AT_ONCE_MAX = Math.clamp(Runtime.getRuntime().maxMemory() / (384L << 20), 1, 3);

    private static final Logger LOG = Logger.getLogger(EpcisLoop.class.getName());
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final Duration CHAIN_POLL = Duration.ofMillis(50);

    private final Instance<EpcisTask> tasks;
    private final RequestContextController requests;
    private final ChainAvailability chain;
    private final OrganisationQueue turns = new OrganisationQueue(1);
    /** Those that wait for the chain, with the {@link System#nanoTime} of their last look. */
    private final Map<OrganisationId, Long> parked = new ConcurrentHashMap<>();

    @Inject
    EpcisLoop(@Any Instance<EpcisTask> tasks, RequestContextController requests, ChainAvailability chain) {
        this.tasks = tasks;
        this.requests = requests;
        this.chain = chain;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        Sql first = Sql.of(
                "SELECT LEAST(?)",
                Sql.joined(
                        ", ",
                        tasks.stream()
                                .map(task -> Sql.of("COALESCE((?), ?)", task.dueAt(), NEVER))
                                .toList()));
        return (session, look) -> first.number(session);
    }

    @Override
    public void run(OrganisationId organisation) {
        turns.add(organisation);
    }

    @Override
    public void start(Threads threads) {
        threads.start("epcis", AT_ONCE_MAX, this::loop);
    }

    private void loop() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                unpark(CHAIN_POLL);
                turns.take((parked.isEmpty() ? IDLE : CHAIN_POLL).toMillis()).ifPresent(this::turn);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Works on this thread until all wait or are idle; true if anything was done. */
    public boolean round() throws InterruptedException {
        unpark(Duration.ZERO);
        boolean advanced = false;
        for (Optional<OrganisationId> next = turns.take(0); next.isPresent(); next = turns.take(0)) {
            advanced |= turn(next.get());
        }
        return advanced;
    }

    private void unpark(Duration after) {
        parked.forEach((organisation, since) -> {
            if (System.nanoTime() - since >= after.toNanos() && parked.remove(organisation, since)) {
                turns.add(organisation);
            }
        });
    }

    private boolean turn(OrganisationId organisation) {
        boolean opened = requests.activate();
        try {
            boolean advanced = false;
            for (EpcisTask task : tasks) {
                advanced |= advance(task, organisation);
            }
            return advanced;
        } finally {
            turns.over(organisation);
            if (opened) {
                requests.deactivate();
            }
        }
    }

    /** After a failure and during a standstill, the chore brings the organisation back. */
    private boolean advance(EpcisTask task, OrganisationId organisation) {
        try {
            EpcisTask.Progress progress = task.advance(organisation);
            if (progress == EpcisTask.Progress.ADVANCED) {
                turns.add(organisation);
            } else if (progress == EpcisTask.Progress.WAITS_FOR_CHAIN
                    && chain.standstill().isEmpty()) {
                parked.put(organisation, System.nanoTime());
            }
            return progress == EpcisTask.Progress.ADVANCED;
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "EPCIS work of " + organisation + " failed; will retry", e);
            return false;
        }
    }
}
