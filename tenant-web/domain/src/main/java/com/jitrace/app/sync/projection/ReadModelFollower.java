package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.app.sync.routing.EntryRecipientRepository;
import com.jitrace.app.sync.routing.ParsedBlockCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** Applies the routed blocks that one organisation's read model lacks; one thread at a time for each organisation. */
@ApplicationScoped
class ReadModelFollower {
    /** What this node knows of one read model; guarded by its lock. */
    private static final class Position {
        private final ReentrantLock lock = new ReentrantLock();

        /** The cursor as last seen. Another node may have moved it on, or begun again. */
        private OptionalLong height = OptionalLong.empty();
    }

    /** @param more whether further blocks may wait */
    record Due(EntryRecipientRepository.Parties parties, List<BlockEntrySlice> blocks, boolean more) {}

    private final ParsedBlockCache parsedBlockCache;
    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final BlockProjection projection;
    private final EntryRecipientRepository entryRecipientRepository;
    private final Map<OrganisationId, Position> positions = new ConcurrentHashMap<>();

    @Inject
    ReadModelFollower(
            ParsedBlockCache parsedBlockCache,
            Databases databases,
            ReadModelQueries readModelQueries,
            BlockProjection projection,
            EntryRecipientRepository entryRecipientRepository) {
        this.parsedBlockCache = parsedBlockCache;
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.projection = projection;
        this.entryRecipientRepository = entryRecipientRepository;
    }

    /** Drops what was cached from the former read model, and goes on from the cursor of the new one. */
    void replaced(OrganisationId organisation) {
        databases.inTransaction(organisation, () -> {
            projection.replaced();
            return true;
        });
        follow(organisation, true);
    }

    /** @param recheck whether to read the cursor even if no block seems to be due */
    void follow(OrganisationId organisation, boolean recheck) {
        Position position = position(organisation);
        position.lock.lock();
        try {
            long height = recheck || position.height.isEmpty()
                    ? databases.inTransaction(
                            organisation, () -> readModelQueries.cursor().height())
                    : position.height.getAsLong();
            position.height = OptionalLong.of(followFrom(organisation, height));
        } finally {
            position.lock.unlock();
        }
    }

    private long followFrom(OrganisationId organisation, long expected) {
        long height = expected;
        while (true) {
            long from = height;
            Due due = databases.readOnlyControl(() -> due(organisation, from));
            if (due.blocks().isEmpty()) {
                return height;
            }
            height = databases.inTransaction(organisation, () -> apply(due, from));
            if (!due.more() && height > from) {
                return height;
            }
        }
    }

    Due due(OrganisationId organisation, long after) {

        EntryRecipientRepository.Parties parties = entryRecipientRepository.parties(organisation);
        List<BlockEntrySlice> parts = new ArrayList<>();
        BlocksPerTransactionLimit limit = new BlocksPerTransactionLimit();
        // another node may have routed blocks that this one does not have yet
        for (Map.Entry<Long, BitSet> block : entryRecipientRepository
                .after(parties, after, BlocksPerTransactionLimit.BLOCKS_MAX)
                .headMap(parsedBlockCache.head().height(), true)
                .entrySet()) {
            parts.add(entryRecipientRepository.part(parsedBlockCache.at(block.getKey()), block.getValue(), parties));
            limit.count(parts.getLast());
            if (limit.isReached()) {
                break;
            }
        }
        return new Due(parties, parts, limit.isReached());
    }

    /** Returns the cursor's new height. */
    private long apply(Due due, long expected) {
        long height = readModelQueries.cursorToMove().height();
        if (height < expected) {
            return height;
        } else if (height > expected) {
            projection.appliedElsewhere();
        }
        projection.apply(
                due.parties(),
                due.blocks().stream().filter(block -> block.height() > height).toList());
        return Math.max(height, due.blocks().getLast().height());
    }

    private Position position(OrganisationId organisation) {
        return positions.computeIfAbsent(organisation, unknown -> new Position());
    }
}
