package com.jitrace.app.organisation.key;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Finds everything in the control database that depends on the key encryption key, and seals it anew. */
@Dependent
class MasterKeyUsageRepository {
    private static final int ROWS_PER_TRANSACTION_MAX = 500;

    record Row(String key, String name, String sealed) {}

    private final Session session;

    @Inject
    MasterKeyUsageRepository(Session session) {
        this.session = session;
    }

    /** Seals some values after this key anew, and returns the last one's key; empty at the end. */
    Optional<String> resealAfter(
            EncryptedColumn sealedColumn, String after, SecretSealer secretSealer, KeyEncryptionKey previous) {
        List<Row> rows = Sql.of(
                        "SELECT %1$s AS row_key, %2$s AS row_name, %3$s AS row_sealed FROM %4$s WHERE %5$s AND %1$s > ? ORDER BY %1$s LIMIT ? FOR UPDATE"
                                .formatted(
                                        sealedColumn.key(),
                                        sealedColumn.name(),
                                        sealedColumn.column(),
                                        sealedColumn.table(),
                                        sealedColumn.condition()),
                        after,
                        ROWS_PER_TRANSACTION_MAX)
                .list(
                        session,
                        row -> new Row(
                                row.getString("row_key"), row.getString("row_name"), row.getString("row_sealed")));
        for (Row row : rows) {
            Sql.of(
                            "UPDATE " + sealedColumn.table() + " SET " + sealedColumn.column() + " = ? WHERE "
                                    + sealedColumn.key() + " = ?",
                            sealedColumn.resealed(row, secretSealer, previous),
                            row.key())
                    .execute(session);
        }
        return rows.isEmpty() ? Optional.empty() : Optional.of(rows.getLast().key());
    }

    List<String> organisations() {
        return Sql.of("SELECT id FROM organisation").texts(session);
    }

    /** A proposed brand has its keys before it is admitted. */
    List<String> proposedBrands() {
        return Sql.of(
                        "SELECT JSON_UNQUOTE(JSON_EXTRACT(content, '$.organisation')) FROM proposal WHERE kind = 'BRAND' AND state IN ('OPEN', 'READY')")
                .texts(session);
    }
}
