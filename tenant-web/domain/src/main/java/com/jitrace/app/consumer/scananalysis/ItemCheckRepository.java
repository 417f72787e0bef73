package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The places at which a brand's goods were checked. */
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
