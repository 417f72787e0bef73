package com.jitrace.app.goods.transport;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/** Commits a brand's new waypoints to the chain. Many transports share one note at fixed times, so the chain does not show when a lorry moves. */
@ApplicationScoped
class WaypointAnchorTask implements ScheduledTask {
    private static final Duration EACH = Duration.ofMinutes(15);
    private static final Duration AFTER_REFUSAL = Duration.ofHours(1);
    private static final int LEGS_PER_NOTE_MAX = 256;
    private static final int LEGS_PER_RUN_MAX = 8 * LEGS_PER_NOTE_MAX;
    private static final int NOTES_PER_RUN_MAX = 100;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ChainRulesVersion rules;
    private final Outbox outbox;
    private final ChainGateway chain;
    private final WaypointAnchorRepository waypointAnchorRepository;
    private final TransportRepository transportRepository;
    private final OutboxRepository outboxRepository;

    @Inject
    WaypointAnchorTask(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ChainRulesVersion rules,
            Outbox outbox,
            ChainGateway chain,
            WaypointAnchorRepository waypointAnchorRepository,
            TransportRepository transportRepository,
            OutboxRepository outboxRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.rules = rules;
        this.outbox = outbox;
        this.chain = chain;
        this.waypointAnchorRepository = waypointAnchorRepository;
        this.transportRepository = transportRepository;
        this.outboxRepository = outboxRepository;
    }

    static long nextTime(long now) {
        return (now / EACH.toMillis() + 1) * EACH.toMillis();
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {

        return look -> rules.haveNotes() ? transportRepository.nextDueAt() : NEVER;
    }

    @Override
    public void run(OrganisationId brand) {
        long now = unitOfWork.now();
        List<String> due = databases.readOnly(brand, () -> transportRepository.dueForSealing(now, LEGS_PER_RUN_MAX));
        for (int from = 0; from < due.size(); from += LEGS_PER_NOTE_MAX) {
            List<String> some = due.subList(from, Math.min(due.size(), from + LEGS_PER_NOTE_MAX));
            databases.inTransaction(brand, () -> {
                waypointAnchorRepository.seal(transportRepository.lockUnsealed(some), unitOfWork::newId, now);
                return true;
            });
        }
        PartyId party = organisationDirectory.brandParty(brand);
        databases.inTransaction(brand, () -> {
            for (WaypointAnchorRepository.OpenNote note :
                    waypointAnchorRepository.lockDueNotes(now, NOTES_PER_RUN_MAX)) {
                advance(brand, party, note);
            }
            return true;
        });
    }

    /** Changes nothing while the chain has not decided. */
    private void advance(OrganisationId brand, PartyId party, WaypointAnchorRepository.OpenNote note) {
        if (note.outboxId() == 0) {
            waypointAnchorRepository.markSent(
                    note, outbox.addAgain(brand, party, new DocumentCommitmentStatement(note.hash())));
        } else if (outboxRepository.refused(note.outboxId()).isPresent()) {
            waypointAnchorRepository.sendAgainAt(note, unitOfWork.now() + AFTER_REFUSAL.toMillis());
        } else {
            outbox.certified(note.outboxId()).ifPresent(sent -> {
                if (chain.outcome(sent.batchId()) instanceof BatchOutcome.Final batch) {
                    // entries follow their batch's own leaf
                    waypointAnchorRepository.markCertified(note, batch.firstIndex() + 1 + sent.firstEntry());
                }
            });
        }
    }
}
