package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes the table {@code rm_cursor} in the open database. */
@Dependent
public class ReadModelCursorRepository {

    private final Session session;

    @Inject
    ReadModelCursorRepository(Session session) {
        this.session = session;
    }

    public ReadModelCursor find() {
        return Sql.of("SELECT height, block_time, rights_height FROM rm_cursor WHERE id = ?", ReadModelCursor.ONLY)
                .list(
                        session,
                        row -> new ReadModelCursor(
                                row.getLong("height"), row.getLong("block_time"), row.getLong("rights_height")))
                .getFirst();
    }

    public long height() {
        return Sql.of("SELECT height FROM rm_cursor").number(session);
    }
}
