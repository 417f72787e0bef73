package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class RouteQueries {

    private final Session session;

    @Inject
    RouteQueries(Session session) {
        this.session = session;
    }

    void setDue(long now, String routeId) {
        Sql.of("UPDATE route SET due_at = ? WHERE id = ?", now, routeId).execute(session);
    }

    void replaceKey(String key, String routeId, String routeKey) {
        Sql.of("UPDATE route SET key_id = ? WHERE id = ? AND key_id = ?", key, routeId, routeKey)
                .execute(session);
    }
}
