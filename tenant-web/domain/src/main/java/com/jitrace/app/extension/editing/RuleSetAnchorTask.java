package com.jitrace.app.extension.editing;

import com.jitrace.app.extension.PackStepCursorRepository;
import com.jitrace.app.extension.ruleset.RuleSetAppliedEvent;
import com.jitrace.app.extension.ruleset.RuleSetDraft;
import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.spi.packfile.PackFile;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Puts a published version in force when its note is final. A refused one becomes the draft again, unless there is a newer draft. */
@ApplicationScoped
public class RuleSetAnchorTask implements ScheduledTask {
    private final Databases databases;
    private final RuleSetRepository ruleSets;
    private final EventPublisher eventPublisher;
    private final Outbox outbox;
    private final ChainGateway chain;
    private final OutboxRepository outboxRepository;
    private final PackStepCursorRepository packStepCursorRepository;

    @Inject
    RuleSetAnchorTask(
            Databases databases,
            RuleSetRepository ruleSets,
            Outbox outbox,
            ChainGateway chain,
            OutboxRepository outboxRepository,
            PackStepCursorRepository packStepCursorRepository,
            EventPublisher eventPublisher) {
        this.eventPublisher = eventPublisher;
        this.databases = databases;
        this.ruleSets = ruleSets;
        this.outbox = outbox;
        this.chain = chain;
        this.outboxRepository = outboxRepository;
        this.packStepCursorRepository = packStepCursorRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> ruleSets.hasPending() ? 0 : NEVER;
    }

    @Override
    public void run(OrganisationId brand) {
        if (!databases.readOnly(brand, ruleSets::hasPending)) {
            return;
        }
        databases.inTransaction(brand, () -> {
            RuleSetDraft draft = ruleSets.lockDraft();
            ruleSets.pending().ifPresent(version -> {
                PackFile file = version.getFile();
                if (outboxRepository.refused(version.getOutboxId()).isPresent()) {
                    version.refuse();
                    if (draft.isEmpty()) {
                        draft.replace(file);
                    }
                }
                leafIndex(version.getOutboxId()).ifPresent(leafIndex -> {
                    version.applyAfter(leafIndex);
                    eventPublisher.publish(new RuleSetAppliedEvent(version.getNumber()));
                    packStepCursorRepository.follow(file, leafIndex);
                });
            });
            return true;
        });
    }

    /** Empty until it is final. */
    private Optional<Long> leafIndex(long outboxId) {
        // entries follow their batch's own leaf
        return outbox.certified(outboxId)
                .flatMap(sent -> chain.outcome(sent.batchId()) instanceof BatchOutcome.Final batch
                        ? Optional.of(batch.firstIndex() + 1 + sent.firstEntry())
                        : Optional.empty());
    }
}
