package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** A short log of the items that got a history, from which each web node renews its {@link CheckedItemCache}. */
@Dependent
class NewlyCheckedItemLogRepository {
    static final QueryCache.Query<Long> LAST_NUMBER = new QueryCache.Query<>("first_check");
    static final int KEPT_ROWS = 200;

    private final Session session;

    @Inject
    NewlyCheckedItemLogRepository(Session session) {
        this.session = session;
    }

    /** Lets the writers of histories take turns, so that rows are committed in the order of their numbers. */
    void lock() {
        Sql.of("SELECT number FROM first_check WHERE number = 0 FOR UPDATE").number(session);
    }

    /** Call it under the lock. */
    void add(List<CheckHistoryRepository.Item> items) {
        if (items.isEmpty()) {
            return;
        }
        long number = Sql.of("SELECT number + 1 FROM first_check ORDER BY number DESC LIMIT 1 FOR UPDATE")
                .number(session);
        String names =
                items.stream().map(item -> item.ref() + "/" + item.index()).collect(Collectors.joining(" "));
        Sql.of("INSERT INTO first_check (number, items) VALUES (?, ?)", number, names)
                .execute(session);
        Sql.of("DELETE FROM first_check WHERE number > 0 AND number = ?", number - KEPT_ROWS)
                .execute(session);
    }

    long lastNumber() {
        return Sql.of("SELECT MAX(number) FROM first_check").number(session);
    }

    /** Empty if some of these rows are gone. */
    Optional<List<CheckHistoryRepository.Item>> between(long after, long last) {
        return Optional.of(Sql.of("SELECT items FROM first_check WHERE number > ? AND number <= ?", after, last)
                        .texts(session))
                .filter(rows -> rows.size() == last - after)
                .map(rows -> rows.stream()
                        .flatMap(row -> Stream.of(row.split(" ")))
                        .map(name -> name.split("/", 2))
                        .map(parts ->
                                new CheckHistoryRepository.Item(new BatchRef(parts[0]), Integer.parseInt(parts[1])))
                        .toList());
    }
}
