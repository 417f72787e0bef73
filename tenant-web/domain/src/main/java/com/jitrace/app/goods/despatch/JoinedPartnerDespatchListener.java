package com.jitrace.app.goods.despatch;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.partner.ListedPartnerJoinedEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Has a brand's despatches to a formerly listed partner compared again, which copies them to its new organisation. */
@ApplicationScoped
class JoinedPartnerDespatchListener implements DomainEventListener {
    private final Databases databases;
    private final EventPublisher eventPublisher;
    private final DespatchRepository despatchRepository;

    @Inject
    JoinedPartnerDespatchListener(
            Databases databases, EventPublisher eventPublisher, DespatchRepository despatchRepository) {
        this.databases = databases;
        this.eventPublisher = eventPublisher;
        this.despatchRepository = despatchRepository;
    }

    @Override
    public String name() {
        return "despatches-of-joined-partners";
    }

    @Override
    public Set<String> types() {
        return Set.of(ListedPartnerJoinedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        String party = event.as(ListedPartnerJoinedEvent.class).party();
        return databases.inTransaction(brand, () -> {
            despatchRepository
                    .idsSentTo(party)
                    .forEach(id -> eventPublisher.publish(new DespatchRecheckDueEvent(id, "joined")));
            return Result.DONE;
        });
    }
}
