package com.jitrace.app.governance.ownkey;

import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.organisation.upkeep.Chore;
import com.jitrace.app.sync.outbox.HeldDecisions;
import com.jitrace.app.sync.readmodel.CertifiedOwnKey;
import com.jitrace.chain.entry.OwnKey;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import org.hibernate.Session;

/** Sends the decisions that still wait for an own key which was given up or has lapsed. */
@ApplicationScoped
class ResumingDecisions implements Chore, Subscriber {
    private final UnitOfWork unitOfWork;
    private final HeldDecisions held;

    @Inject
    ResumingDecisions(UnitOfWork unitOfWork, HeldDecisions held) {
        this.unitOfWork = unitOfWork;
        this.held = held;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return (session, look) -> dueAt(session, look.now());
    }

    private long dueAt(Session session, long now) {
        OwnKey key = new CertifiedOwnKey(session).at(now);
        // a read model that is being rebuilt may not know of the key yet
        if (key.equals(OwnKey.NONE) || held.count(session) == 0) {
            return NEVER;
        }
        return key.pub().isEmpty() ? now : key.lapses().orElse(NEVER);
    }

    @Override
    public void run(OrganisationId organisation) {
        unitOfWork.inDatabaseOf(organisation, session -> {
            long now = unitOfWork.now();
            if (dueAt(session, now) <= now) {
                held.resumeAll(session);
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
