package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.background.BackgroundExecutor;
import com.jitrace.app.organisation.background.OrganisationQueue;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Projects certified blocks into the read models of the organisations that they concern, each in its own transactions with its own cursor. */
@ApplicationScoped
public class Projector {
    private static final Logger LOG = Logger.getLogger(Projector.class.getName());

    private final BlockRoutingService blockRoutingService;
    private final BackgroundExecutor background;
    private final ReadModelFollower follower;
    private final ProjectionBarrier barrier;
    private final Set<OrganisationId> behind = ConcurrentHashMap.newKeySet();
    private final OrganisationQueue due = new OrganisationQueue(1);
    private final ProjectionLongWaitLog longWaitLog = new ProjectionLongWaitLog();
    private final ReentrantLock catchingUp = new ReentrantLock();
    private final ReadModelRebuildTask readModelRebuildTask;

    @Inject
    Projector(
            BlockRoutingService blockRoutingService,
            BackgroundExecutor background,
            ReadModelFollower follower,
            ProjectionBarrier barrier,
            ReadModelRebuildTask readModelRebuildTask) {
        this.readModelRebuildTask = readModelRebuildTask;
        this.blockRoutingService = blockRoutingService;
        this.background = background;
        this.follower = follower;
        this.barrier = barrier;
    }

    /** Routes the new blocks. The read models that they concern have to {@link #followNext} then, except those that stay {@link #behind}. */
    void announce() {
        longWaitLog.during(
                "routing new blocks",
                () -> blockRoutingService.route(organisation -> {
                    if (!behind.contains(organisation)) {
                        due.add(organisation);
                    }
                }));
    }

    /**
     * Brings the next read model up to the newest certified block; false if none has to follow within this time. Several threads call it, so that
     * much work of one organisation does not hold up the others.
     */
    boolean followNext(long waitMillis) throws InterruptedException {
        longWaitLog.check();
        Optional<OrganisationId> next = due.take(waitMillis);
        next.ifPresent(organisation -> {
            try {
                tryToFollow(organisation, false);
            } finally {
                due.over(organisation);
            }
        });
        return next.isPresent();
    }

    /** Does the work of all threads in this one: returns when each read model has followed or stays {@link #behind}. */
    public void round() {
        announce();
        try {
            while (followNext(0)) {
                // the next one
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        catchUp();
    }

    /** Tries the organisations that are behind again, on another thread: a database that fails slowly would hold up the others. */
    void catchUp() {
        longWaitLog.check();
        if (!behind.isEmpty()) {
            background.execute(() -> {
                if (catchingUp.tryLock()) {
                    try {
                        List.copyOf(behind).forEach(organisation -> tryToFollow(organisation, true));
                    } finally {
                        catchingUp.unlock();
                    }
                }
            });
        }
    }

    /** Number of read models that have to follow, or are following, a new block. */
    public int following() {
        return due.waiting() + due.running();
    }

    /** The organisations whose read model could not be brought up to the newest block. */
    public Set<OrganisationId> behind() {
        return Set.copyOf(behind);
    }

    /** An organisation whose database fails is left {@link #behind}, and the others go on. */
    void tryToFollow(OrganisationId organisation, boolean recheck) {
        try {
            follow(organisation, recheck);
            if (behind.remove(organisation)) {
                LOG.log(Level.INFO, "the read model of organisation {0} is up to date again", organisation.value());
            }
        } catch (RuntimeException e) {
            barrier.stalled(organisation);
            if (behind.add(organisation)) {
                LOG.log(
                        Level.WARNING,
                        "the read model of organisation " + organisation.value()
                                + " stays behind, because its database fails; will retry",
                        e);
            }
        }
    }

    /** Replaces the organisation's read model by one that is projected again from the blocks that concern it; returns the digest of its rows. */
    public String rebuild(OrganisationId organisation) {
        announce();
        String digest = readModelRebuildTask.rebuild(organisation);
        follow(organisation, false);
        return digest;
    }

    /** Brings one organisation's read model up to the newest certified block; call it outside any transaction. */
    public void follow(OrganisationId organisation) {
        announce();
        follow(organisation, false);
    }

    private void follow(OrganisationId organisation, boolean recheck) {
        long routed = barrier.routedHeight();
        longWaitLog.during("updating the read model of " + organisation, () -> follower.follow(organisation, recheck));
        barrier.followed(organisation, routed);
    }
}
