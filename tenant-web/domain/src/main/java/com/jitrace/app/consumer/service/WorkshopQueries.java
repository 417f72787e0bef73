package com.jitrace.app.consumer.service;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class WorkshopQueries {

    private final Session session;

    @Inject
    WorkshopQueries(Session session) {
        this.session = session;
    }

    void change(String statement, String id) {
        Sql.of(statement, id).execute(session);
    }
}
