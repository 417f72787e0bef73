package com.jitrace.app.goods.context;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class ContextQueries {

    private final Session session;

    @Inject
    ContextQueries(Session session) {
        this.session = session;
    }

    Optional<String> productOfBatch(String ref) {
        return Sql.of("SELECT product_id FROM code_batch WHERE ref = ?", ref).texts(session).stream()
                .findFirst();
    }
}
