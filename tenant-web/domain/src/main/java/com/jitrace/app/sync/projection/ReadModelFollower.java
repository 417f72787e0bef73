package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Provisioning;
import com.jitrace.app.sync.readmodel.ReadModelDigest;
import com.jitrace.app.sync.readmodel.ReadModelWriter;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** Applies the certified blocks that one organisation's read model lacks; one thread at a time for each organisation. */
@ApplicationScoped
class ReadModelFollower {
    static final int BLOCKS_PER_TRANSACTION = 50;

    private final ChainGateway chain;
    private final Databases databases;
    private final Slices slices;
    private final BlockProjection projection;
    private final Provisioning provisioning;
    private final Map<OrganisationId, ReentrantLock> busy = new ConcurrentHashMap<>();

    @Inject
    ReadModelFollower(
            ChainGateway chain,
            Databases databases,
            Slices slices,
            BlockProjection projection,
            Provisioning provisioning) {
        this.chain = chain;
        this.databases = databases;
        this.slices = slices;
        this.projection = projection;
        this.provisioning = provisioning;
    }

    String rebuild(OrganisationId organisation) {
        ReentrantLock lock = busy.computeIfAbsent(organisation, id -> new ReentrantLock());
        lock.lock();
        try {
            provisioning.emptyReadModel(organisation);
            follow(organisation);
            return databases.of(organisation, ReadModelDigest::of);
        } finally {
            lock.unlock();
        }
    }

    void follow(OrganisationId organisation) {
        ReentrantLock lock = busy.computeIfAbsent(organisation, id -> new ReentrantLock());
        lock.lock();
        try {
            Slices.Parties parties = slices.parties(organisation);
            boolean more = true;
            while (more) {
                more = databases.of(organisation, session -> {
                    List<CertifiedBlock> blocks = chain.blocks(
                            new ReadModelWriter(session).cursorToMove().height() + 1, BLOCKS_PER_TRANSACTION);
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
