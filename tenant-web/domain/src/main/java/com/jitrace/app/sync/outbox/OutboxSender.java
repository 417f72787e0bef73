package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Signs and submits the open rows of an outbox, as far as no other web node does. Rows become final in the projection. */
@ApplicationScoped
public class OutboxSender {
    private static final int ROWS_PER_ROUND = 1_000;

    /** Large decisions have up to a megabyte each. */
    private static final int OTHER_THAN_SALES_PER_ROUND = 200;

    private final Databases databases;
    private final OutboxSigner outboxSigner;
    private final BatchSubmitter batchSubmitter;
    private final PreSubmitDataDeliverer preSubmitDataDeliverer;
    private final Clock clock;
    private final OutboxSendLease turn;
    private final OutboxRepository outboxRepository;
    private final OutboxLongWaitLog longWaitLog = new OutboxLongWaitLog();

    /** When the oldest statement of each organisation that is not final was accepted. */
    private final Map<OrganisationId, Long> waitingSince = new ConcurrentHashMap<>();

    @Inject
    OutboxSender(
            Databases databases,
            OutboxSigner outboxSigner,
            BatchSubmitter batchSubmitter,
            PreSubmitDataDeliverer preSubmitDataDeliverer,
            WebNode node,
            Clock clock,
            OutboxRepository outboxRepository,
            HeartbeatWorker heartbeatWorker) {
        this.databases = databases;
        this.outboxSigner = outboxSigner;
        this.batchSubmitter = batchSubmitter;
        this.preSubmitDataDeliverer = preSubmitDataDeliverer;
        this.clock = clock;
        this.turn = new OutboxSendLease(outboxRepository, databases, node, clock, heartbeatWorker);
        this.outboxRepository = outboxRepository;
    }

    /**
     * Sends waiting statements, unless another web node has the lease. True while statements are not certified yet, whichever node sends them; the
     * caller should then call again soon.
     */
    public boolean round(OrganisationId organisation) {
        Map<Long, Long> parked = preSubmitDataDeliverer.retryParked(organisation);
        List<OutboxRepository.Head> open =
                databases.readOnly(organisation, () -> outboxRepository.heads(parked.keySet(), ROWS_PER_ROUND));
        if (open.isEmpty() && parked.isEmpty()) {
            waitingSince.remove(organisation);
            turn.over(organisation);
            return false;
        }
        long oldest = open.isEmpty() ? clock.millis() : open.getFirst().openSince();
        waitingSince.put(organisation, parked.values().stream().reduce(oldest, Math::min));
        boolean sends = turn.take(organisation);
        longWaitLog.note(
                organisation,
                clock.millis(),
                waitingSince.getOrDefault(organisation, oldest),
                () -> stage(open, parked, sends));
        if (sends) {
            List<Long> unsigned = unsigned(open);
            batchSubmitter.submit(
                    organisation, unsigned.isEmpty() ? open : sign(organisation, unsigned, parked.keySet()));
        }
        return true;
    }

    /** What the oldest record waits for. */
    private String stage(List<OutboxRepository.Head> open, Map<Long, Long> parked, boolean sends) {
        if (open.isEmpty()
                || parked.values().stream()
                        .anyMatch(since -> since <= open.getFirst().openSince())) {
            return "another organisation's database";
        }
        if (!sends) {
            return "another web node, which has the lease for sending";
        }
        return open.getFirst().isSigned() ? batchSubmitter.stage(open.getFirst()) : "its signature";
    }

    private static List<Long> unsigned(List<OutboxRepository.Head> open) {
        int rows =
                open.stream().allMatch(OutboxRepository.Head::onlySells) ? ROWS_PER_ROUND : OTHER_THAN_SALES_PER_ROUND;
        return open.stream()
                .limit(rows)
                .filter(head -> !head.isSigned())
                .map(OutboxRepository.Head::id)
                .toList();
    }

    /** Returns the open rows as they are afterwards. */
    private List<OutboxRepository.Head> sign(OrganisationId organisation, List<Long> unsigned, Set<Long> parked) {
        return databases.inTransaction(organisation, () -> {
            if (turn.stillOurs(organisation)) {
                outboxSigner.signTogether(organisation, outboxRepository.unsigned(unsigned));
            }
            return outboxRepository.heads(parked, ROWS_PER_ROUND);
        });
    }

    /** The number of batches that wait for another organisation's database, or for a batch that does. */
    public int parkedBatches() {
        return preSubmitDataDeliverer.parkedBatches();
    }

    /** How long the oldest statement that the last rounds saw has waited to be final in its read model; 0 if none waits. */
    public long lagMillis() {
        long now = clock.millis();
        return now - waitingSince.values().stream().reduce(now, Math::min);
    }
}
