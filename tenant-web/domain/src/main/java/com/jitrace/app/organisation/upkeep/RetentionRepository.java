package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class RetentionRepository {

    private final Session session;

    @Inject
    RetentionRepository(Session session) {
        this.session = session;
    }

    static Term erasing(
            String table,
            List<String> key,
            String timeColumn,
            String condition,
            Duration kept,
            String assignments,
            Object[] values) {
        return new Term(table, key, timeColumn, condition, kept, Optional.of(Sql.of(assignments, values)));
    }

    Optional<Long> firstEnd(String timeColumn, String table, String condition, Duration kept) {
        return Sql.of("SELECT " + timeColumn + " FROM " + table + " WHERE " + condition + " ORDER BY " + timeColumn
                        + " LIMIT 1")
                .list(session, row -> row.getLong(1) + kept.toMillis())
                .stream()
                .findFirst();
    }
}
