package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.RefusalReason;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Stores what became of a signed batch. Each change holds only while the rows still belong to that batch and are open. */
@ApplicationScoped
class BatchOutcomeRecorder {
    private final Databases databases;
    private final OutboxSigner outboxSigner;
    private final EventPublisher eventPublisher;
    private final ReadModelQueries readModelQueries;
    private final Clock clock;
    private final OutboxRepository outboxRepository;

    @Inject
    BatchOutcomeRecorder(
            Databases databases,
            OutboxSigner outboxSigner,
            EventPublisher eventPublisher,
            ReadModelQueries readModelQueries,
            Clock clock,
            OutboxRepository outboxRepository) {
        this.databases = databases;
        this.outboxSigner = outboxSigner;
        this.eventPublisher = eventPublisher;
        this.readModelQueries = readModelQueries;
        this.clock = clock;
        this.outboxRepository = outboxRepository;
    }

    void submitted(OrganisationId organisation, List<OutboxRepository.Head> batches) {
        if (!batches.isEmpty()) {
            change(organisation, () -> outboxRepository.submitted(batches, clock.millis()));
        }
    }

    void expired(OrganisationId organisation, OutboxRepository.Head batch) {
        change(organisation, () -> outboxRepository.unsign(batch.batchId(), clock.millis()));
    }

    /** The projection makes rows final. But data of the first release may hold rows that it has passed and that are open all the same. */
    void finishIfOverlooked(OrganisationId organisation, OutboxRepository.Head batch, long height) {
        if (clock.millis() > batch.notAfter()) {
            change(organisation, () -> {
                if (readModelQueries.cursor().height() >= height) {
                    outboxRepository.madeFinal(List.of(batch.batchId()), height, clock.millis());
                }
            });
        }
    }

    /** Refuses the decision that the chain names, and publishes that. Others in the batch are signed again, each alone, since more may be wrong; true if there are any. */
    boolean refused(OrganisationId organisation, OutboxRepository.Head batch, BatchRefusal refusal) {
        return databases.inTransaction(organisation, () -> {
            List<OutboxRepository.Decision> decisions = outboxRepository.of(batch.batchId());
            List<OutboxRepository.Decision> others = new ArrayList<>();
            int entry = refusal.entry();
            for (OutboxRepository.Decision decision : decisions) {
                if (refusal.reason() == RefusalReason.COUNTERSIGNATURE) {
                    outboxSigner.askForCountersignature(decision);
                } else if (decisions.size() == 1
                        || (entry >= 0 && entry < decision.statements().size())) {
                    outboxRepository.refused(
                            decision, new BatchRefusal(refusal.reason(), entry, refusal.detail()), clock.millis());
                    eventPublisher.publish(new SubmissionRefusedEvent(
                            decision.id(), decision.subject(), refusal.reason().name(), decision.createdBy()));
                } else {
                    others.add(decision);
                }
                entry -= decision.statements().size();
            }
            outboxSigner.signEach(organisation, others);
            return !others.isEmpty();
        });
    }

    private void change(OrganisationId organisation, Runnable change) {
        databases.inTransaction(organisation, () -> {
            change.run();
            return true;
        });
    }
}
