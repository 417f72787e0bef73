package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.UnfinishedWorkTracker;
import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.app.sync.routing.BlockRouter;
import com.jitrace.app.sync.routing.EntryRecipientRepository;
import com.jitrace.app.sync.routing.ParsedBlockCache;
import com.jitrace.chain.gateway.ChainHead;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** Projects new blocks into the control database, and finds the organisations that they concern. */
@ApplicationScoped
class BlockRoutingService {
    private record Routed(long height, Map<OrganisationId, EntryRecipientRepository.Share> concerned) {}

    private final Databases databases;
    private final ParsedBlockCache parsedBlockCache;
    private final UnfinishedWorkTracker unfinishedWorkTracker;
    private final ProjectionProgress progress;
    private final ProjectionBarrier barrier;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final EntryRecipientRepository entryRecipientRepository;
    private final BlockRouter blockRouter;
    private final ReentrantLock routing = new ReentrantLock();

    /** The last block whose audience this node has woken; at a start, {@link ReadModelCatchUpTask} finds those that earlier blocks left behind. */
    private OptionalLong announced = OptionalLong.empty();

    @Inject
    BlockRoutingService(
            Databases databases,
            ParsedBlockCache parsedBlockCache,
            UnfinishedWorkTracker unfinishedWorkTracker,
            ProjectionProgress progress,
            ProjectionBarrier barrier,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            EntryRecipientRepository entryRecipientRepository,
            BlockRouter blockRouter) {
        this.databases = databases;
        this.parsedBlockCache = parsedBlockCache;
        this.unfinishedWorkTracker = unfinishedWorkTracker;
        this.progress = progress;
        this.barrier = barrier;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.entryRecipientRepository = entryRecipientRepository;
        this.blockRouter = blockRouter;
    }

    /** Routes up to the newest certified block, and passes on each organisation that has to follow. */
    void route(Consumer<OrganisationId> wake) {
        routing.lock();
        try {
            ChainHead head = parsedBlockCache.head();
            while (announced.orElse(-1) < head.height()) {
                Routed routed = databases.bookkeeping(() -> routeSome(head.height()));
                announced = OptionalLong.of(routed.height());
                progress.routed(
                        routed.height(),
                        routed.height() == head.height()
                                ? head.time()
                                : parsedBlockCache.at(routed.height()).time(),
                        routed.concerned());
                barrier.routed(routed.height(), routed.concerned());
                routed.concerned().keySet().forEach(wake);
            }
        } finally {
            routing.unlock();
        }
    }

    /** Another web node may have routed these blocks already. */
    private Routed routeSome(long head) {
        ControlProjectionCursor cursor = codeBatchIssuerRepository.lockCursor();
        long from = announced.orElse(cursor.routedHeight());
        boolean routedElsewhere = from < cursor.routedHeight();
        Set<PartyId> receivers = new HashSet<>();
        BlocksPerTransactionLimit limit = new BlocksPerTransactionLimit();
        while (cursor.routedHeight() < head && !limit.isReached()) {
            BlockEntrySlice block = parsedBlockCache.at(cursor.routedHeight() + 1);
            if (block.height() > cursor.height()) {
                codeBatchIssuerRepository.apply(block);
                cursor.moveTo(block.height());
            }
            receivers.addAll(blockRouter.route(block));
            cursor.routed(block.height());
            limit.count(block);
        }
        long reached = Math.min(head, cursor.routedHeight());
        Map<OrganisationId, EntryRecipientRepository.Share> concerned = entryRecipientRepository.organisations(
                from, reached, party -> routedElsewhere || receivers.contains(party));
        unfinishedWorkTracker.noteUse(concerned.keySet());
        return new Routed(reached, concerned);
    }
}
