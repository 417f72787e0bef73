package com.jitrace.app.organisation.background;

import com.jitrace.app.limit.ProcessorTurns;
import com.jitrace.app.limit.SlotOwner;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Gives each kind of {@link BackgroundWork} its threads, and lets the organisations that have work take turns on them. */
@ApplicationScoped
public class WorkRunner implements BackgroundWorker {
    /** Stands for the organisation in periodic work. */
    public static final OrganisationId INSTALLATION = new OrganisationId("0".repeat(32));

    private final Instance<BackgroundWork> beans;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Map<WorkKind, BackgroundWork> work = new ConcurrentHashMap<>();
    private final Map<WorkKind, TurnQueue> queues = new EnumMap<>(WorkKind.class);
    private final Map<OrganisationId, OrganisationId> payingBrands =
            new ConcurrentHashMap<>(Map.of(INSTALLATION, INSTALLATION));
    private volatile boolean stopping;

    @Inject
    WorkRunner(
            @Any Instance<BackgroundWork> beans,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Clock clock) {
        this.beans = beans;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        for (WorkKind kind : WorkKind.values()) {
            queues.put(kind, new TurnQueue(kind, one -> payingBrands.getOrDefault(one, one), clock));
        }
    }

    /** Asks for a turn. It does not block and costs no statement. */
    public void wake(WorkKind kind, OrganisationId organisation) {
        queue(kind).wake(organisation);
    }

    /** The same for the organisation of the open transaction, once that is committed. */
    public void wakeAfterCommit(WorkKind kind) {
        OrganisationId organisation = databases.workingFor();
        databases.afterCommit(() -> wake(kind, organisation));
    }

    /** Ends all pauses of this kind. */
    public void wakeParked(WorkKind kind) {
        queue(kind).wakeParked();
    }

    public WorkMetrics metrics(WorkKind kind) {
        return queue(kind).metrics();
    }

    /** Whether the application stops, so that a failure says nothing about the work. */
    public boolean isStopping() {
        return stopping;
    }

    @Override
    public void start(Threads threads) {
        for (WorkKind kind : WorkKind.values()) {
            // a missing bean shall fail the start, not a thread
            workOf(kind);
            threads.start(kind.label(), kind.threads(), () -> serve(kind));
            if (kind.isPeriodic()) {
                wake(kind, INSTALLATION);
            }
        }
    }

    @Override
    public void stop() {
        stopping = true;
    }

    private void serve(WorkKind kind) {
        try {
            while (!stopping && !Thread.currentThread().isInterrupted()) {
                run(kind, queue(kind).take());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Takes the next turn on this thread; empty if none is due. */
    public Optional<NextWorkTurn> runNext(WorkKind kind) {
        return queue(kind).poll().map(turn -> run(kind, turn));
    }

    private NextWorkTurn run(WorkKind kind, WorkTurn turn) {
        Optional<NextWorkTurn> next = Optional.empty();
        try (SlotOwner.Scope owner = SlotOwner.enter(
                kind.isPeriodic() ? SlotOwner.NOBODY : turn.organisation().value())) {
            next = Optional.of(
                    learnsOfPayingBrand(turn.organisation())
                            ? NextWorkTurn.AT_ONCE
                            : workOf(kind).takeTurn(turn));
        } catch (RuntimeException e) {
            turn.failed("background work (" + kind.label() + ")", e);
        } finally {
            if (kind.isPeriodic()) {
                queue(kind).end(turn, NextWorkTurn.after(kind.period()));
            } else if (next.isPresent()) {
                queue(kind).end(turn, next.get());
            } else {
                queue(kind).endInFailure(turn);
            }
        }
        return next.orElse(NextWorkTurn.WHEN_WOKEN);
    }

    /** True when the organisation turns out to be a brand's partner. It must then queue again, within that brand's share. */
    private boolean learnsOfPayingBrand(OrganisationId organisation) {
        if (payingBrands.containsKey(organisation)) {
            return false;
        }
        Optional<OrganisationId> brand = organisationDirectory.payingBrand(organisation);
        brand.ifPresent(found -> {
            payingBrands.put(organisation, found);
            ProcessorTurns.OF_NODE.noteTenant(organisation.value(), found.value());
        });
        return brand.isPresent() && !brand.get().equals(organisation);
    }

    private BackgroundWork workOf(WorkKind kind) {
        return work.computeIfAbsent(
                kind,
                wanted -> beans.stream()
                        .filter(bean -> bean.kind() == wanted)
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException("no bean does the background work " + wanted)));
    }

    private TurnQueue queue(WorkKind kind) {
        return Objects.requireNonNull(queues.get(kind));
    }
}
