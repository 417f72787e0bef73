package com.jitrace.app.governance.ownkey;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.sync.outbox.PendingCountersignatureService;
import com.jitrace.app.sync.readmodel.OwnKeyChainStateRepository;
import com.jitrace.chain.entry.OwnKeyChainState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Declines the decisions that still wait for an own key which was given up or has lapsed. */
@ApplicationScoped
class LapsedOwnKeySubmissionTask implements ScheduledTask, DomainEventListener {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PendingCountersignatureService pendingCountersignatureService;
    private final OutboxRepository outboxRepository;
    private final OwnKeyChainStateRepository ownKeyChainStateRepository;

    @Inject
    LapsedOwnKeySubmissionTask(
            UnitOfWork unitOfWork,
            Databases databases,
            PendingCountersignatureService pendingCountersignatureService,
            OutboxRepository outboxRepository,
            OwnKeyChainStateRepository ownKeyChainStateRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.pendingCountersignatureService = pendingCountersignatureService;
        this.outboxRepository = outboxRepository;
        this.ownKeyChainStateRepository = ownKeyChainStateRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> dueAt(look.now());
    }

    private long dueAt(long now) {
        OwnKeyChainState key = ownKeyChainStateRepository.at(now);
        // a read model that is being rebuilt may not know of the key yet
        if (key.equals(OwnKeyChainState.NONE) || outboxRepository.countHeld() == 0) {
            return NEVER;
        }
        return key.pub().isEmpty() ? now : key.lapses().orElse(NEVER);
    }

    @Override
    public void run(OrganisationId organisation) {
        databases.inTransaction(organisation, () -> {
            long now = unitOfWork.now();
            if (dueAt(now) <= now) {
                pendingCountersignatureService.declineAll();
            }
            return true;
        });
    }

    @Override
    public String name() {
        return "resuming-decisions";
    }

    @Override
    public Set<String> types() {
        return Set.of(OwnKeyNotifications.CHANGED);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        run(organisation);
        return Result.DONE;
    }
}
