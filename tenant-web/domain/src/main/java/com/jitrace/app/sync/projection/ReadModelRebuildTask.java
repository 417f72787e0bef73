package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.EmptyReadModelPool;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.app.sync.routing.EntryRecipientRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Builds a read model again from the first block, while requests go on with the one in use. As a scheduled task, it does so where a migration asks for it. */
@ApplicationScoped
class ReadModelRebuildTask implements ScheduledTask {
    private static final Logger LOG = Logger.getLogger(ReadModelRebuildTask.class.getName());
    private static final Duration SWAPPED_WITHIN = Duration.ofMinutes(5);
    private static final Duration PAUSE_WHILE_IN_USE = Duration.ofSeconds(5);

    private enum Swap {
        DONE,
        BEHIND,
        IN_USE
    }

    /** Leaves the other threads to other scheduled tasks. */
    private final ReentrantLock scheduledRun = new ReentrantLock();

    private final Databases databases;
    private final EmptyReadModelPool emptyReadModelPool;
    private final ReadModelFollower follower;
    private final ReadModelQueries readModelQueries;

    private final PartnershipRepository partnershipRepository;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final BlockProjector.Factory blockWriterFactory;
    private final SaleTimeReader saleTimeReader;
    private final ProjectionRepository projectionRepository;
    private final ReadModelRebuildRepository readModelRebuildRepository;
    private final EntryRecipientRepository entryRecipientRepository;

    @Inject
    ReadModelRebuildTask(
            Databases databases,
            EmptyReadModelPool emptyReadModelPool,
            ReadModelFollower follower,
            ReadModelQueries readModelQueries,
            PartnershipRepository partnershipRepository,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            BlockProjector.Factory blockWriterFactory,
            SaleTimeReader saleTimeReader,
            ProjectionRepository projectionRepository,
            ReadModelRebuildRepository readModelRebuildRepository,
            EntryRecipientRepository entryRecipientRepository) {
        this.databases = databases;
        this.emptyReadModelPool = emptyReadModelPool;
        this.follower = follower;
        this.readModelQueries = readModelQueries;

        this.partnershipRepository = partnershipRepository;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.blockWriterFactory = blockWriterFactory;
        this.saleTimeReader = saleTimeReader;
        this.projectionRepository = projectionRepository;
        this.readModelRebuildRepository = readModelRebuildRepository;
        this.entryRecipientRepository = entryRecipientRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> readModelRebuildRepository.isRequested() ? look.now() : NEVER;
    }

    @Override
    public void run(OrganisationId organisation) {
        if (!scheduledRun.tryLock()) {
            return;
        }
        try {
            long version = databases.readOnly(organisation, readModelRebuildRepository::requestedVersion);
            rebuild(organisation);
            databases.inTransaction(organisation, () -> {
                readModelRebuildRepository.deleteUpTo(version);
                return true;
            });
        } finally {
            scheduledRun.unlock();
        }
    }

    /** Returns the digest of the new rows. */
    String rebuild(OrganisationId organisation) {
        emptyReadModelPool.with(organisation, spare -> {
            spare.inTransaction(projectionRepository::insertCursor);
            long height = catchUp(organisation, spare, 0);
            long end = System.nanoTime() + SWAPPED_WITHIN.toNanos();
            for (Swap swap = swap(organisation, spare, height);
                    swap != Swap.DONE;
                    swap = swap(organisation, spare, height)) {
                if (System.nanoTime() - end > 0 || Thread.currentThread().isInterrupted()) {
                    throw Databases.unavailable("the read model of " + organisation + " was too busy to be replaced");
                } else if (swap == Swap.IN_USE) {
                    LockSupport.parkNanos(PAUSE_WHILE_IN_USE.toNanos());
                }
                height = catchUp(organisation, spare, height);
            }
            // at once, because dropping the former tables can take long
            follower.replaced(organisation);
        });
        return databases.inTransaction(organisation, projectionRepository::digest);
    }

    /**
     * It never passes the model in use, even one that is stuck: later blocks must take the usual way, which also makes decisions final and publishes
     * events.
     */
    private long catchUp(OrganisationId organisation, EmptyReadModelPool.Spare spare, long from) {
        long last = databases.readOnly(organisation, readModelQueries::cursor).height();
        long height = from;
        while (true) {
            long after = height;
            ReadModelFollower.Due due = databases.readOnlyControl(() -> follower.due(organisation, after));
            ChainVisibility slice = new ChainVisibility(
                    due.parties().own(),
                    due.parties().brands(),
                    databases.readOnly(organisation, partnershipRepository::ids));
            List<BlockEntrySlice> blocks = due.blocks().stream()
                    .filter(block -> block.height() <= last)
                    .toList();
            SaleTimes saleTimes = databases.readOnly(organisation, () -> saleTimeReader.read(blocks));
            spare.inTransaction(() -> blocks.forEach(block -> blockWriterFactory
                    .create(readModelQueries, slice, block, saleTimes)
                    .write()));
            if (blocks.isEmpty()) {
                return height;
            }
            height = blocks.getLast().height();
        }
    }

    /** No web node routes a block meanwhile, so the new model is never older than the one that it replaces. */
    private Swap swap(OrganisationId organisation, EmptyReadModelPool.Spare spare, long height) {
        if (!follows(organisation)) {
            // a damaged model cannot get ahead, and its replacement is the cure
            return spare.swap() ? Swap.DONE : Swap.IN_USE;
        }
        return databases.bookkeeping(() -> {
            codeBatchIssuerRepository.lockCursor();

            if (entryRecipientRepository.lastHeight(entryRecipientRepository.parties(organisation)) > height) {
                return Swap.BEHIND;
            }
            return spare.swap() ? Swap.DONE : Swap.IN_USE;
        });
    }

    private boolean follows(OrganisationId organisation) {
        try {
            follower.follow(organisation, true);
            return true;
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "the read model of " + organisation + " that is being replaced takes no blocks", e);
            return false;
        }
    }
}
