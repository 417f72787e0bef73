package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.exchange.epcis.store.EpcisIndexedField;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.hibernate.Session;

/** Searches the index of the terms that events contain. */
@Dependent
class EpcisFilterQueries {

    private final Session session;

    @Inject
    EpcisFilterQueries(Session session) {
        this.session = session;
    }

    List<String> nextValue(EpcisIndexedField field, String after) {
        return Sql.of(
                        "SELECT term FROM epcis_term WHERE term > ? AND term < ? ORDER BY term LIMIT 1",
                        field.term(after),
                        field.termAfterAllWith(EpcPattern.any().start()))
                .list(session, row -> field.value(new String(row.getBytes("term"), StandardCharsets.UTF_8)));
    }
}
