package com.jitrace.app.goods.serial.store;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the tables {@code serial_block} and {@code serial_key} in the open database. */
@Dependent
class SerialTextRepository {

    private final Session session;

    @Inject
    SerialTextRepository(Session session) {
        this.session = session;
    }

    Optional<byte[]> wrappedKey() {
        return Sql.of("SELECT wrapped_key FROM serial_key").first(session, row -> row.getBytes("wrapped_key"));
    }

    List<Map.Entry<Integer, byte[]>> blocks(BatchRef ref, int first, int blocksMax) {
        return Sql.of(
                        "SELECT number, sealed FROM serial_block WHERE ref = ? AND number >= ? ORDER BY number LIMIT ?",
                        ref,
                        first,
                        blocksMax)
                .list(session, row -> Map.entry(row.getInt("number"), row.getBytes("sealed")));
    }

    void addKeyIfAbsent(byte[] wrappedKey) {
        Sql.of("INSERT INTO serial_key (id, wrapped_key) VALUES (1, ?) ON DUPLICATE KEY UPDATE id = id", wrappedKey)
                .execute(session);
    }
}
