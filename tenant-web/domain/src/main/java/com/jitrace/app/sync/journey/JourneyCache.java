package com.jitrace.app.sync.journey;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.readmodel.ReadModelCursorRepository;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** Caches state and journey of a brand's items that have moved in large groups. A block drops only what it has changed. */
@ApplicationScoped
public class JourneyCache {
    private static final QueryCache.Query<ReadModelCursor> CURSOR = new QueryCache.Query<>("rm_cursor");
    private static final long BYTES_MAX = 24L << 20;
    private static final int BRANDS_MAX = 1_000;

    /** After more new steps, all pages of the brand are dropped. */
    private static final int FOLLOWED_STEPS_MAX = 4_000;

    /** Only a rebuild that repairs damaged rows changes a page without a block. */
    private static final Duration AGE_MAX = Duration.ofMinutes(15);

    /** @param steps up to the cursor, oldest first */
    public record ItemAtCursor(ReadModelQueries.StateAtCursor current, List<ItemJourneyStep> steps) {}

    /** The block and the step up to which a brand's pages are right. Pages are read and changed under its lock. */
    private static final class Position {
        private final ReentrantLock lock = new ReentrantLock();
        private volatile long height = -1;
        private long leaf;
    }

    private record PageKey(Position brand, BatchRef ref, int number) {}

    private final Cache<OrganisationId, Position> positions = Caffeine.newBuilder()
            .maximumSize(BRANDS_MAX)
            .expireAfterWrite(AGE_MAX)
            .executor(Runnable::run)
            .build();
    private final Cache<PageKey, ItemJourneyStorageChunk> pages = Caffeine.newBuilder()
            .maximumWeight(BYTES_MAX)
            .weigher((PageKey key, ItemJourneyStorageChunk page) -> page.bytes())
            .expireAfterAccess(AGE_MAX)
            .executor(Runnable::run)
            .build();
    private final ReadModelQueries readModelQueries;
    private final QueryCache cache;
    private final ReadModelCursorRepository readModelCursorRepository;
    private final ItemEventRepository itemEventRepository;

    @Inject
    JourneyCache(
            ReadModelQueries readModelQueries,
            QueryCache cache,
            ReadModelCursorRepository readModelCursorRepository,
            ItemEventRepository itemEventRepository) {
        this.readModelQueries = readModelQueries;
        this.cache = cache;
        this.readModelCursorRepository = readModelCursorRepository;
        this.itemEventRepository = itemEventRepository;
    }

    /**
     * Call it in a session without a transaction.
     *
     * @param dueHeight of the last block that is known to concern the brand; no older cursor is taken from a cache
     */
    public ItemAtCursor of(OrganisationId brand, ItemReference item, long dueHeight) {
        Position position = positions.get(brand, unknown -> new Position());
        PageKey key = new PageKey(position, new BatchRef(item.batch()), item.index() / ItemJourneyStorageChunk.ITEMS);
        ReadModelCursor cursor = cache.get(CURSOR, List.of(dueHeight), readModelCursorRepository::find);
        boolean current = cursor.height() >= dueHeight && cursor.height() == position.height;
        ItemJourneyStorageChunk page = current ? pages.getIfPresent(key) : null;
        if (page == null) {
            return readAndLearn(brand, key, item.index());
        }
        return page.find(item.index(), cursor).orElseGet(() -> {
            ItemAtCursor read = read(key.ref(), item.index());
            page.learn(item.index(), read);
            return read;
        });
    }

    /** Never waits for the lock, because its holder may hang in the database. */
    private ItemAtCursor readAndLearn(OrganisationId brand, PageKey key, int index) {
        Position position = key.brand();
        if (!position.lock.tryLock()) {
            return read(key.ref(), index);
        }
        try {
            ItemAtCursor item = read(key.ref(), index);

            if (!follow(itemEventRepository, position, item.current().cursor().height())) {
                Position anew = new Position();
                positions.put(brand, anew);
                return readAndLearn(brand, new PageKey(anew, key.ref(), key.number()), index);
            }
            ItemJourneyStorageChunk page = Optional.ofNullable(pages.getIfPresent(key))
                    .orElseGet(() -> ItemJourneyStorageChunk.read(itemEventRepository, key.ref(), key.number()));
            page.learn(index, item);
            pages.put(key, page);
            return item;
        } finally {
            position.lock.unlock();
        }
    }

    private ItemAtCursor read(BatchRef ref, int index) {
        ReadModelQueries.StateAtCursor current = readModelQueries.stateAtCursor(ref, index);
        return new ItemAtCursor(
                current,
                readModelQueries.journey(ref, index).stream()
                        .filter(step -> step.height() <= current.cursor().height())
                        .toList());
    }

    /** False if the pages cannot be brought to this height. */
    private boolean follow(ItemEventRepository rows, Position position, long height) {
        if (height <= position.height) {
            return height == position.height;
        }
        if (position.height < 0) {
            position.leaf = rows.lastLeaf();
        } else {
            List<ItemEventRepository.MovedItems> moved = rows.movedAfter(position.leaf, FOLLOWED_STEPS_MAX);
            if (moved.size() == FOLLOWED_STEPS_MAX) {
                return false;
            }
            moved.forEach(items -> forget(position, items));
        }
        position.height = height;
        return true;
    }

    private void forget(Position position, ItemEventRepository.MovedItems items) {
        for (int number = items.firstIndex() / ItemJourneyStorageChunk.ITEMS;
                number <= items.lastIndex() / ItemJourneyStorageChunk.ITEMS;
                number++) {
            PageKey key = new PageKey(position, items.ref(), number);
            if (items.areFew()) {
                pages.asMap()
                        .computeIfPresent(
                                key,
                                (same, page) ->
                                        page.without(List.of(new IndexSpan(items.firstIndex(), items.lastIndex()))));
            } else {
                pages.invalidate(key);
            }
        }
        position.leaf = items.leafIndex();
    }
}
