package com.jitrace.app.goods.despatch;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.SubmissionRefusedEvent;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Finds the despatches that a certified or refused entry, or a settled report, may have changed. */
@ApplicationScoped
class DespatchEntryListener implements DomainEventListener {
    /** Named by its type, because the package of deliveries uses this one. */
    private static final String REPORT_CHANGED = "delivery.report-changed";

    private static final String CORRECTION = "entry.correct";

    private final Databases databases;
    private final EventPublisher eventPublisher;
    private final DespatchRepository despatchRepository;

    @Inject
    DespatchEntryListener(Databases databases, EventPublisher eventPublisher, DespatchRepository despatchRepository) {
        this.databases = databases;
        this.eventPublisher = eventPublisher;
        this.despatchRepository = despatchRepository;
    }

    @Override
    public String name() {
        return "despatch-watch";
    }

    @Override
    public Set<String> types() {
        return Set.of(
                "entry.ship",
                "entry.receive",
                CORRECTION,
                "entry.cancel",
                "entry.destroy",
                SubmissionRefusedEvent.TYPE,
                REPORT_CHANGED);
    }

    @Override
    public boolean mayRepeatLater(StoredEvent event) {
        return true;
    }

    @Override
    public boolean mayConcern(OrganisationId organisation, List<StoredEvent> together) {
        return together.stream().anyMatch(event -> event.type().equals(CORRECTION))
                || databases.readOnly(organisation, despatchRepository::isAnyUnsettled);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        if (!mayConcern(organisation, List.of(event))) {
            return Result.DONE;
        }
        return databases.inTransaction(organisation, () -> {
            String cause = "event " + event.number();
            publish(despatchRepository.nameDecidedEntries(), cause);
            if (event.type().equals(REPORT_CHANGED)) {
                publish(despatchRepository.differingReceipts(), cause);
            } else if (!event.type().equals(SubmissionRefusedEvent.TYPE)) {
                EntryCertifiedEvent entry = event.as(EntryCertifiedEvent.class);
                // one comparison for all entries of a block
                publish(despatchRepository.touched(entry), "block " + entry.height());
            }
            return Result.DONE;
        });
    }

    private void publish(List<String> despatches, String cause) {
        despatches.forEach(id -> eventPublisher.publish(new DespatchRecheckDueEvent(id, cause)));
    }
}
