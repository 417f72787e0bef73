package com.jitrace.app.supply.attachment;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/** Stores where the notes of attachments are in the log, and submits refused ones again. */
@ApplicationScoped
class AttachmentAnchorTask implements ScheduledTask {
    private static final int SUBMISSIONS_PER_RUN_MAX = 200;
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(15);

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Outbox outbox;
    private final ChainGateway chain;
    private final AttachmentRepository attachmentRepository;
    private final OutboxRepository outboxRepository;

    @Inject
    AttachmentAnchorTask(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Outbox outbox,
            ChainGateway chain,
            AttachmentRepository attachmentRepository,
            OutboxRepository outboxRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.outbox = outbox;
        this.chain = chain;
        this.attachmentRepository = attachmentRepository;
        this.outboxRepository = outboxRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> attachmentRepository.firstDue(NEVER);
    }

    @Override
    public void run(OrganisationId brand) {
        PartyId party = organisationDirectory.brandParty(brand);
        databases.inTransaction(brand, () -> {
            for (long id : attachmentRepository.dueSubmissions(unitOfWork.now(), SUBMISSIONS_PER_RUN_MAX)) {
                outboxRepository
                        .refused(id)
                        .ifPresent(refused -> attachmentRepository.setResubmitted(
                                id,
                                outbox.addAgain(brand, party, refused.statements()),
                                unitOfWork.now() + AFTER_REFUSAL.toMillis()));
                outbox.certified(id).ifPresent(sent -> {
                    if (chain.outcome(sent.batchId()) instanceof BatchOutcome.Final batch) {
                        // entries follow their batch's own leaf
                        attachmentRepository.setFinal(id, batch.firstIndex() + 1 + sent.firstEntry());
                    }
                });
            }
            return true;
        });
    }
}
