package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.signing.SignedBatch;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/**
 * Submits signed batches in order and asks for their outcome. A batch is signed again only when the chain has refused it, or does not have it while a
 * certified block is later than its last valid time: otherwise both versions could be certified.
 */
@ApplicationScoped
class BatchSubmitter {
    private enum Step {
        SETTLED,
        /** The chain has taken it in this round. */
        ACCEPTED,
        UNDECIDED,
        /** It waits for another database; rows that do not depend on it go on. */
        PARKED,
        /** It must be signed again before the rows after it go on. */
        EXPIRED,
        /** The rows after it must wait for the next round. */
        BLOCKED
    }

    private final Databases databases;
    private final ChainGateway chain;
    private final PreSubmitDataDeliverer preSubmitDataDeliverer;
    private final BatchOutcomeRecorder batchOutcomeRecorder;
    private final OutboxRepository outboxRepository;

    @Inject
    BatchSubmitter(
            Databases databases,
            ChainGateway chain,
            PreSubmitDataDeliverer preSubmitDataDeliverer,
            BatchOutcomeRecorder batchOutcomeRecorder,
            OutboxRepository outboxRepository) {
        this.databases = databases;
        this.chain = chain;
        this.preSubmitDataDeliverer = preSubmitDataDeliverer;
        this.batchOutcomeRecorder = batchOutcomeRecorder;
        this.outboxRepository = outboxRepository;
    }

    /** What a signed batch waits for, for the log. */
    String stage(OutboxRepository.Head batch) {
        return switch (chain.outcome(batch.batchId())) {
            case BatchOutcome.Final certified -> "its read model to take block " + certified.height();
            case BatchOutcome.Waiting waiting -> "the chain to certify it";
            case BatchOutcome.Refused refused -> "its refusal to be stored, or a new signature";
            case BatchOutcome.Unknown unknown ->
                "this node of the chain to accept it"
                        + chain.standstill().map(why -> ": " + why.sentence()).orElse("");
        };
    }

    /** The rows are marked at the end, because a commit between two batches would give each a block of its own. */
    void submit(OrganisationId organisation, List<OutboxRepository.Head> open) {
        batchOutcomeRecorder.submitted(organisation, submitInOrder(organisation, open));
    }

    /**
     * Returns the batches that the chain has accepted. Only sales overtake a shared batch that is undecided: it may be refused for one sale, and a return of another would then come before that
     * sale.
     */
    private List<OutboxRepository.Head> submitInOrder(OrganisationId organisation, List<OutboxRepository.Head> open) {
        SignedBatchReader parcels = preSubmitDataDeliverer.parcels(organisation, open);
        List<OutboxRepository.Head> accepted = new ArrayList<>();
        List<String> undecidedSales = new ArrayList<>();
        for (OutboxRepository.Head batch : open) {
            if (!batch.isSigned()
                    || (!batch.onlySells() && !batch.submitted() && isAnyShared(organisation, undecidedSales))) {
                break;
            }
            Step step = step(organisation, batch, parcels);
            if (step == Step.BLOCKED) {
                break;
            } else if (step == Step.EXPIRED) {
                unsignExpired(organisation, open);
                break;
            } else if (step == Step.ACCEPTED) {
                accepted.add(batch);
            }
            if ((step == Step.ACCEPTED || step == Step.UNDECIDED) && batch.onlySells()) {
                undecidedSales.add(batch.batchId());
            }
        }
        return accepted;
    }

    /** All in one round, because parked batches expire together, and a recall would wait a round for each. */
    private void unsignExpired(OrganisationId organisation, List<OutboxRepository.Head> open) {
        long chainTime = chain.head().time();
        open.stream()
                .filter(batch -> batch.isSigned() && chainTime > batch.notAfter())
                .filter(batch -> wasNotTaken(chain.outcome(batch.batchId())))
                .forEach(batch -> batchOutcomeRecorder.expired(organisation, batch));
    }

    private static boolean wasNotTaken(BatchOutcome outcome) {
        return outcome instanceof BatchOutcome.Refused refused
                ? !isForGood(refused.refusal())
                : !(outcome instanceof BatchOutcome.Final || outcome instanceof BatchOutcome.Waiting);
    }

    private boolean isAnyShared(OrganisationId organisation, List<String> batchIds) {
        return !batchIds.isEmpty()
                && databases.readOnly(organisation, () -> outboxRepository.count(batchIds)) > batchIds.size();
    }

    private Step step(OrganisationId organisation, OutboxRepository.Head batch, SignedBatchReader parcels) {
        // read first: a batch that the chain does not have after a block of that time can never come
        boolean expired = chain.head().time() > batch.notAfter();
        BatchOutcome outcome = chain.outcome(batch.batchId());
        if (outcome instanceof BatchOutcome.Final certified) {
            batchOutcomeRecorder.finishIfOverlooked(organisation, batch, certified.height());
            return Step.SETTLED;
        } else if (outcome instanceof BatchOutcome.Refused refused && isForGood(refused.refusal())) {
            return refuse(organisation, batch, refused.refusal());
        } else if (outcome instanceof BatchOutcome.Waiting && batch.submitted()) {
            return Step.UNDECIDED;
        } else if (expired && wasNotTaken(outcome)) {
            return Step.EXPIRED;
        }
        return switch (preSubmitDataDeliverer.deliver(organisation, batch, parcels)) {
            case PreSubmitDataDeliverer.Ready(SignedBatch bytes) -> submit(organisation, batch, bytes);
            case PreSubmitDataDeliverer.Parked() -> Step.PARKED;
            case PreSubmitDataDeliverer.Blocked() -> Step.BLOCKED;
        };
    }

    private Step submit(OrganisationId organisation, OutboxRepository.Head batch, SignedBatch bytes) {
        BatchSubmissionResult submission = chain.submit(bytes);
        if (submission instanceof BatchSubmissionResult.Refused refused && isForGood(refused.refusal())) {
            return refuse(organisation, batch, refused.refusal());
        } else if (submission instanceof BatchSubmissionResult.Accepted) {
            return Step.ACCEPTED;
        }
        return Step.BLOCKED;
    }

    private Step refuse(OrganisationId organisation, OutboxRepository.Head batch, BatchRefusal refusal) {
        return batchOutcomeRecorder.refused(organisation, batch, refusal) ? Step.BLOCKED : Step.SETTLED;
    }

    /** A batch that only came too late, as after a long stop or a restore, is signed again. */
    private static boolean isForGood(BatchRefusal refusal) {
        return refusal.reason() != RefusalReason.EXPIRED;
    }
}
