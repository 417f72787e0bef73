package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.WorkLease;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets one web node at a time send an organisation's outbox, so that no decision is signed twice. A node takes the lease with its row locked,
 * renews it after half its time and releases it when nothing waits. Another node can take it once it has expired, or its holder's heartbeat has stopped.
 */
final class OutboxSendLease {
    /** How long a lease lasts without renewal. */
    static final Duration LEASE = Duration.ofSeconds(30);

    /** It is short, because sales and recalls wait meanwhile, and because a node that only seemed dead loses nothing. */
    static final Duration SILENCE = Duration.ofSeconds(2);

    private final Databases databases;
    private final HeartbeatWorker heartbeatWorker;
    private final WebNode node;
    private final Clock clock;
    private final OutboxRepository outboxRepository;
    private final Map<OrganisationId, Long> heldUntil = new ConcurrentHashMap<>();

    OutboxSendLease(
            OutboxRepository outboxRepository,
            Databases databases,
            WebNode node,
            Clock clock,
            HeartbeatWorker heartbeatWorker) {
        this.heartbeatWorker = heartbeatWorker;
        this.outboxRepository = outboxRepository;
        this.databases = databases;
        this.node = node;
        this.clock = clock;
    }

    /** Takes or renews the lease; true if this node has it. */
    boolean take(OrganisationId organisation) {
        long now = clock.millis();
        if (heldUntil.getOrDefault(organisation, 0L) - now > LEASE.toMillis() / 2) {
            return true;
        }
        long until = now + LEASE.toMillis();
        boolean taken = databases.inTransaction(organisation, () -> {
            WorkLease lease = outboxRepository.lockLease();
            boolean free = lease.isOf(node) || lease.isOver(now, heartbeatWorker.silentFor(SILENCE));
            if (free) {
                lease.take(node, until);
            }
            return free;
        });
        if (taken) {
            heldUntil.put(organisation, until);
        } else {
            heldUntil.remove(organisation);
        }
        return taken;
    }

    /** Releases the lease, if this node has it. After a failure the next call tries again, or the other nodes would wait until it expires. */
    void over(OrganisationId organisation) {
        if (heldUntil.replace(organisation, 0L) != null) {
            databases.inTransaction(organisation, () -> {
                WorkLease lease = outboxRepository.lockLease();
                boolean ours = lease.isOf(node);
                if (ours) {
                    lease.giveBack();
                }
                return ours;
            });
            heldUntil.remove(organisation);
        }
    }

    /**
     * Whether this node still has the lease, in the transaction that signs. The row stays locked until the transaction ends, so a node that was
     * suspended for a while cannot sign what another node has signed meanwhile. It must then take the lease anew.
     */
    boolean stillOurs(OrganisationId organisation) {
        boolean ours = outboxRepository.lockLease().isHeldBy(node, clock.millis());
        if (!ours) {
            heldUntil.remove(organisation);
        }
        return ours;
    }
}
