package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code check_day} in the open database. */
@Dependent
public class ItemCheckRepository {

    private final Session session;

    @Inject
    ItemCheckRepository(Session session) {
        this.session = session;
    }

    public List<String> places() {
        return Sql.of("SELECT DISTINCT place FROM check_day").texts(session);
    }
}
