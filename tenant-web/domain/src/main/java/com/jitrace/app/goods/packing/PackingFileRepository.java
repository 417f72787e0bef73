package com.jitrace.app.goods.packing;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code packing_file} in the open database. */
@Dependent
class PackingFileRepository {

    private final Session session;

    @Inject
    PackingFileRepository(Session session) {
        this.session = session;
    }

    /** Waits for other transactions that have called it, by locking one row. */
    void takeTurn() {
        Sql.of("INSERT INTO packing_file (id, content) VALUES ('turn', '') ON DUPLICATE KEY UPDATE id = id")
                .execute(session);
    }

    List<String> content(String id) {
        return Sql.of("SELECT content FROM packing_file WHERE id = ?", id).texts(session);
    }

    void delete(String id) {
        Sql.of("DELETE FROM packing_file WHERE id = ?", id).execute(session);
    }
}
