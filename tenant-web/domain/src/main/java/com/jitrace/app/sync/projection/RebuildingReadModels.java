package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.SpareReadModels;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.UpgradingDatabases;
import com.jitrace.app.organisation.upkeep.Chore;
import com.jitrace.app.sync.readmodel.Cursor;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.routing.BlockAudienceRepository;
import com.jitrace.app.sync.routing.BlockPart;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Builds a read model again from the first block, while requests go on with the one in use. As a chore, it does so where a migration asks for it. */
@ApplicationScoped
class RebuildingReadModels implements Chore {
    private static final Logger LOG = Logger.getLogger(RebuildingReadModels.class.getName());
    private static final Duration SWAPPED_WITHIN = Duration.ofMinutes(5);
    private static final Duration PAUSE_WHILE_IN_USE = Duration.ofSeconds(5);
    private static final Sql REQUESTED = Sql.of("SELECT MAX(version) FROM read_model_rebuild");

    private enum Swap {
        DONE,
        BEHIND,
        IN_USE
    }

    /** Leaves the other threads to other chores. */
    private final ReentrantLock asChore = new ReentrantLock();

    private final Databases databases;
    private final SpareReadModels spares;
    private final ReadModelFollower follower;
    private final ReadModelQueries readModelQueries;
    private final Partners partners;
    private final UpgradingDatabases upgrading;

    @Inject
    RebuildingReadModels(
            Databases databases,
            SpareReadModels spares,
            ReadModelFollower follower,
            ReadModelQueries readModelQueries,
            Partners partners,
            UpgradingDatabases upgrading) {
        this.databases = databases;
        this.spares = spares;
        this.follower = follower;
        this.readModelQueries = readModelQueries;
        this.partners = partners;
        this.upgrading = upgrading;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return (session, look) -> REQUESTED.number(session) > 0 ? look.now() : NEVER;
    }

    @Override
    public void run(OrganisationId organisation) {
        if (upgrading.isOlderNodeRunning() || !asChore.tryLock()) {
            return;
        }
        try {
            long version = databases.read(organisation, REQUESTED::number);
            rebuild(organisation);
            databases.of(organisation, session -> {
                Sql.of("DELETE FROM read_model_rebuild WHERE version <= ?", version)
                        .execute(session);
                return true;
            });
        } finally {
            asChore.unlock();
        }
    }

    /** Returns the digest of the new rows. */
    String rebuild(OrganisationId organisation) {
        spares.with(organisation, spare -> {
            spare.inTransaction(
                    Sql.of("INSERT INTO rm_cursor (id, height, block_time) VALUES (?, 0, 0)", Cursor.ONLY)::execute);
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
        return databases.of(organisation, ReadModelDigest::of);
    }

    /**
     * It never passes the model in use, even one that is stuck: later blocks must take the usual way, which also makes decisions final and publishes
     * events.
     */
    private long catchUp(OrganisationId organisation, SpareReadModels.Spare spare, long from) {
        long last = databases.read(organisation, readModelQueries::cursor).height();
        long height = from;
        while (true) {
            long after = height;
            ReadModelFollower.Due due = databases.readControl(control -> follower.due(control, organisation, after));
            Visibility slice = new Visibility(
                    due.parties().own(), due.parties().brands(), databases.read(organisation, partners::ids));
            List<BlockPart> blocks = due.blocks().stream()
                    .filter(block -> block.height() <= last)
                    .toList();
            spare.inTransaction(
                    session -> blocks.forEach(block -> new BlockWriter(readModelQueries, session, slice, block).write()));
            if (blocks.isEmpty()) {
                return height;
            }
            height = blocks.getLast().height();
        }
    }

    /** No web node routes a block meanwhile, so the new model is never older than the one that it replaces. */
    private Swap swap(OrganisationId organisation, SpareReadModels.Spare spare, long height) {
        if (!follows(organisation)) {
            // a damaged model cannot get ahead, and its replacement is the cure
            return spare.swap() ? Swap.DONE : Swap.IN_USE;
        }
        return databases.bookkeeping(control -> {
            control.find(ControlCursor.class, ControlCursor.ONLY, LockModeType.PESSIMISTIC_WRITE);
            BlockAudienceRepository audience = new BlockAudienceRepository(control);
            if (audience.lastHeight(audience.parties(organisation)) > height) {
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
