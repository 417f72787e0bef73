package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.RetentionPolicy;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Finds, deletes and erases the expired rows of any table, as its owner has declared. */
@Dependent
class RetentionRepository {
    private final Session session;

    @Inject
    RetentionRepository(Session session) {
        this.session = session;
    }

    /** When the oldest row expires, in milliseconds since 1970. */
    Optional<Long> firstExpiry(DatabaseTable table, RetentionPolicy policy) {
        return Sql.of("SELECT " + policy.timeColumn() + " FROM " + table.name() + " WHERE " + policy.condition()
                        + " ORDER BY " + policy.timeColumn() + " LIMIT 1")
                .first(
                        session,
                        row -> row.getLong(policy.timeColumn()) + policy.kept().toMillis());
    }

    /** Deletes by primary key, because a deletion by age would lock the gap into which others insert. Returns the number of rows. */
    int removeExpired(DatabaseTable table, RetentionPolicy policy, long now, int rowsMax) {
        Sql expired = Sql.of(
                policy.condition() + " AND " + policy.timeColumn() + " < ?",
                now - policy.kept().toMillis());
        String order = policy.erasure().isPresent() ? " ORDER BY " + policy.timeColumn() : "";
        List<Sql> rows = Sql.of(
                        "SELECT " + String.join(", ", table.key()) + " FROM " + table.name() + " WHERE ?" + order
                                + " LIMIT ?",
                        expired,
                        rowsMax)
                .list(session, row -> isRow(table, row));
        if (!rows.isEmpty()) {
            Sql change = policy.erasure()
                    .map(assignments -> Sql.of(
                            "UPDATE " + table.name() + " SET " + assignments,
                            policy.values().toArray()))
                    .orElseGet(() -> Sql.of("DELETE FROM " + table.name()));
            Sql.of("? WHERE (?) AND ?", change, Sql.joined(" OR ", rows), expired)
                    .execute(session);
        }
        return rows.size();
    }

    private static Sql isRow(DatabaseTable table, ResultSet row) throws SQLException {
        List<Sql> columns = new ArrayList<>();
        for (String column : table.key()) {
            columns.add(Sql.of(column + " = ?", row.getObject(column)));
        }
        return Sql.joined(" AND ", columns);
    }
}
