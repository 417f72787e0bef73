package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.background.BackgroundExecutor;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.OrganisationQueue;
import com.jitrace.app.organisation.tenancy.Provisioning;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Projects certified blocks into every organisation's read model, each in its own transactions with its own cursor. */
@ApplicationScoped
public class Projector {
    private static final Logger LOG = Logger.getLogger(Projector.class.getName());
    private static final int BLOCKS_PER_TRANSACTION = 50;

    private final ChainGateway chain;
    private final Databases databases;
    private final ReadModel model;
    private final BatchOwners references;
    private final Slices slices;
    private final Map<OrganisationId, ReentrantLock> busy = new ConcurrentHashMap<>();
    private final Set<OrganisationId> behind = ConcurrentHashMap.newKeySet();
    private final OrganisationQueue due = new OrganisationQueue(1);
    private final ReentrantLock catchingUp = new ReentrantLock();

    @Inject
    private Provisioning provisioning;

    @Inject
    private BlockProjection projection;

    @Inject
    private BackgroundExecutor background;

    @Inject
    @SuppressWarnings("NullAway.Init")
    Projector(ChainGateway chain, Databases databases, ReadModel model, BatchOwners references, Slices slices) {
        this.chain = chain;
        this.databases = databases;
        this.model = model;
        this.references = references;
        this.slices = slices;
    }

    /**
     * Brings the batch owners up to the newest certified block. The read models have to {@link #followNext} then, except those that stay {@link
     * #behind}.
     */
    void announce() {
        for (long height = references.height(); height < chain.head().height(); height = references.height()) {
            references.apply(chain.blocks(height + 1, BLOCKS_PER_TRANSACTION));
        }
        slices.organisations().stream().filter(one -> !behind.contains(one)).forEach(due::add);
    }

    /**
     * Brings the next read model up to the newest certified block; false if none has to follow within this time. Several threads call it, so that
     * much work of one organisation does not hold up the others.
     */
    boolean followNext(long waitMillis) throws InterruptedException {
        Optional<OrganisationId> next = due.take(waitMillis);
        next.ifPresent(organisation -> {
            try {
                tryToFollow(organisation);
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
        if (!behind.isEmpty()) {
            background.execute(() -> {
                if (catchingUp.tryLock()) {
                    try {
                        List.copyOf(behind).forEach(this::tryToFollow);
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
    private void tryToFollow(OrganisationId organisation) {
        try {
            follow(organisation);
            if (behind.remove(organisation)) {
                LOG.log(Level.INFO, "the read model of organisation {0} is up to date again", organisation.value());
            }
        } catch (RuntimeException e) {
            if (behind.add(organisation)) {
                LOG.log(
                        Level.WARNING,
                        "the read model of organisation " + organisation.value()
                                + " stays behind, because its database fails; it is tried again",
                        e);
            }
        }
    }

    /** Deletes the organisation's read model and projects it again from the first block; returns the digest of its rows. */
    public String rebuild(OrganisationId organisation) {
        ReentrantLock lock = busy.computeIfAbsent(organisation, id -> new ReentrantLock());
        lock.lock();
        try {
            provisioning.emptyReadModel(organisation);
            follow(organisation);
            return model.digest(organisation);
        } finally {
            lock.unlock();
        }
    }

    /** Brings one organisation's read model up to the newest certified block; call it outside any transaction. */
    public void follow(OrganisationId organisation) {
        ReentrantLock lock = busy.computeIfAbsent(organisation, id -> new ReentrantLock());
        lock.lock();
        try {
            Slices.Parties parties = slices.parties(organisation);
            boolean more = true;
            while (more) {
                more = databases.of(organisation, session -> {
                    List<CertifiedBlock> blocks =
                            chain.blocks(model.cursorToMove(session).height() + 1, BLOCKS_PER_TRANSACTION);
                    Visibility slice = slices.slice(session, parties);
                    blocks.forEach(block -> projection.apply(session, slice, block));
                    return blocks.size() == BLOCKS_PER_TRANSACTION;
                });
            }
        } finally {
            lock.unlock();
        }
    }
}
