package com.jitrace.app.consumer.scananalysis;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** Caches which of a brand's items have a history. Most scans are an item's first, and then need no query. */
@ApplicationScoped
public class CheckedItemCache {
    private static final int PAGE_ITEMS = 16_384;

    /** About 10 MB. */
    private static final int PAGES_MAX = 4_096;

    private static final int BRANDS_MAX = 1_000;

    /** For rows that no web node has written. */
    private static final Duration AGE_MAX = Duration.ofMinutes(15);

    /** The row of {@link NewlyCheckedItemLogRepository} up to which a brand's pages are complete. Pages are read and replaced under its lock. */
    private static final class Position {
        private final ReentrantLock lock = new ReentrantLock();
        private volatile long number;

        Position(long number) {
            this.number = number;
        }
    }

    private record PageKey(Position brand, BatchRef ref, int number) {}

    private final Cache<OrganisationId, Position> positions = Caffeine.newBuilder()
            .maximumSize(BRANDS_MAX)
            .expireAfterWrite(AGE_MAX)
            .executor(Runnable::run)
            .build();
    private final Cache<PageKey, BitSet> pages =
            Caffeine.newBuilder().maximumSize(PAGES_MAX).executor(Runnable::run).build();
    private final QueryCache cache;
    private final CheckHistoryRepository checkHistoryRepository;
    private final NewlyCheckedItemLogRepository newlyCheckedItemLogRepository;

    @Inject
    CheckedItemCache(
            QueryCache cache,
            CheckHistoryRepository checkHistoryRepository,
            NewlyCheckedItemLogRepository newlyCheckedItemLogRepository) {
        this.cache = cache;
        this.checkHistoryRepository = checkHistoryRepository;
        this.newlyCheckedItemLogRepository = newlyCheckedItemLogRepository;
    }

    /** Like {@link CheckHistoryRepository#of}; a first check at another web node shows after the {@link QueryCache}'s delay. Call it without a transaction. */
    public CheckHistory of(OrganisationId brand, BatchRef ref, int index, long now) {
        long last = cache.get(
                NewlyCheckedItemLogRepository.LAST_NUMBER, List.of(), newlyCheckedItemLogRepository::lastNumber);
        PageKey key = new PageKey(positions.get(brand, unknown -> new Position(last)), ref, index / PAGE_ITEMS);
        return Optional.ofNullable(key.brand().number >= last ? pages.getIfPresent(key) : null)
                .or(() -> renewed(brand, key, last))
                .filter(page -> !page.get(index % PAGE_ITEMS))
                .map(page -> CheckHistory.NONE.on(Duration.ofMillis(now).toDays()))
                .orElseGet(() -> checkHistoryRepository.of(ref, index, now));
    }

    /** Never waits for the lock, because its holder may hang in the database. */
    private Optional<BitSet> renewed(OrganisationId brand, PageKey key, long last) {
        Position position = key.brand();
        if (!position.lock.tryLock()) {
            return Optional.empty();
        }
        try {
            if (position.number < last) {
                Optional<List<CheckHistoryRepository.Item>> added =
                        newlyCheckedItemLogRepository.between(position.number, last);
                if (added.isEmpty()) {
                    positions.invalidate(brand);
                    return Optional.empty();
                }
                added.get().forEach(item -> add(position, item));
                position.number = last;
            }
            BitSet page = Optional.ofNullable(pages.getIfPresent(key))
                    .orElseGet(() -> checkHistoryRepository.among(key.ref(), key.number() * PAGE_ITEMS, PAGE_ITEMS));
            pages.put(key, page);
            return Optional.of(page);
        } finally {
            position.lock.unlock();
        }
    }

    /** Readers take no lock, so the page is copied. */
    private void add(Position position, CheckHistoryRepository.Item item) {
        pages.asMap().computeIfPresent(new PageKey(position, item.ref(), item.index() / PAGE_ITEMS), (key, page) -> {
            BitSet more = new BitSet();
            more.or(page);
            more.set(item.index() % PAGE_ITEMS);
            return more;
        });
    }
}
