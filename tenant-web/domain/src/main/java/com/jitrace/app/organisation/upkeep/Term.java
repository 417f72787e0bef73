package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.tenancy.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/**
 * How long the rows of a table in an organisation's database are kept. The package that owns the table produces it as a bean.
 *
 * @param key the columns of the primary key
 * @param timeColumn in milliseconds since 1970
 * @param condition SQL for the rows that the term applies to
 * @param erasure assignments that erase a row's personal data; empty when the row is deleted
 */
public record Term(
        String table, List<String> key, String timeColumn, String condition, Duration kept, Optional<Sql> erasure) {
    public Term(String table, List<String> key, String timeColumn, String condition, Duration kept) {
        this(table, key, timeColumn, condition, kept, Optional.empty());
    }

    /** Keeps the rows and changes them, so that they do not meet the condition any more. */
    public Term erasing(String assignments, Object... values) {
        return RetentionRepository.erasing(table, key, timeColumn, condition, kept, assignments, values);
    }

    /** When the oldest row's term ends; {@link Chore#NEVER} without rows. */
    long firstEnd(RetentionRepository retentionRepository) {
        return retentionRepository.firstEnd(timeColumn, table, condition, kept).orElse(Chore.NEVER);
    }

    /** Deletes by primary key, because a deletion by age would lock the gap into which others insert. Returns the number of rows. */
    int deleteSome(Session session, long now, int rowsMax) {
        Sql ended = Sql.of(condition + " AND " + timeColumn + " < ?", now - kept.toMillis());
        List<Sql> rows = Sql.of(
                        "SELECT " + String.join(", ", key) + " FROM " + table + " WHERE ?"
                                + (erasure.isPresent() ? " ORDER BY " + timeColumn : "") + " LIMIT ?",
                        ended,
                        rowsMax)
                .list(session, this::isRow);
        if (!rows.isEmpty()) {
            Sql change = erasure.map(assignments -> Sql.of("UPDATE " + table + " SET ?", assignments))
                    .orElseGet(() -> Sql.of("DELETE FROM " + table));
            Sql.of("? WHERE (?) AND ?", change, Sql.joined(" OR ", rows), ended).execute(session);
        }
        return rows.size();
    }

    private Sql isRow(ResultSet row) throws SQLException {
        List<Sql> columns = new ArrayList<>();
        for (String column : key) {
            columns.add(Sql.of(column + " = ?", row.getObject(column)));
        }
        return Sql.joined(" AND ", columns);
    }
}
