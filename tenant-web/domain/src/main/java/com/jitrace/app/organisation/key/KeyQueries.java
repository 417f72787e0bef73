package com.jitrace.app.organisation.key;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class KeyQueries {
    /** A proposed brand has its keys before it is admitted. */
    static final Sql PROPOSED_BRANDS = Sql.of(
            "SELECT JSON_UNQUOTE(JSON_EXTRACT(content, '$.organisation')) FROM proposal WHERE kind = 'BRAND' AND state IN ('OPEN', 'READY')");

    private static final int ROWS_PER_TRANSACTION_MAX = 500;

    record Row(String key, String name, String sealed) {}

    private final Session session;

    @Inject
    KeyQueries(Session session) {
        this.session = session;
    }

    /** Seals some values after this key anew, and returns the last one's key; empty at the end. */
    Optional<String> resealAfter(SealedColumn sealedColumn, String after, Sealing sealing, KeyEncryptionKey previous) {
        List<Row> rows = Sql.of(
                        "SELECT %1$s, %2$s, %3$s FROM %4$s WHERE %5$s AND %1$s > ? ORDER BY %1$s LIMIT ? FOR UPDATE"
                                .formatted(
                                        sealedColumn.key(),
                                        sealedColumn.name(),
                                        sealedColumn.column(),
                                        sealedColumn.table(),
                                        sealedColumn.condition()),
                        after,
                        ROWS_PER_TRANSACTION_MAX)
                .list(session, row -> new Row(row.getString(1), row.getString(2), row.getString(3)));
        for (Row row : rows) {
            Sql.of(
                            "UPDATE " + sealedColumn.table() + " SET " + sealedColumn.column() + " = ? WHERE "
                                    + sealedColumn.key() + " = ?",
                            sealedColumn.resealed(row, sealing, previous),
                            row.key())
                    .execute(session);
        }
        return rows.isEmpty() ? Optional.empty() : Optional.of(rows.getLast().key());
    }
}
