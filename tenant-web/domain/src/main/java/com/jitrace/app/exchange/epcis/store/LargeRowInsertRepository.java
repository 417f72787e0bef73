package com.jitrace.app.exchange.epcis.store;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Inserts rows with long texts in statements that fit into the server's packets. */
@Dependent
public class LargeRowInsertRepository {
    private static final int STATEMENT_CHARACTERS_MAX = 500_000;

    private final Session session;

    @Inject
    LargeRowInsertRepository(Session session) {
        this.session = session;
    }

    public void insert(String before, List<? extends List<?>> rows) {
        int from = 0;
        int characters = 0;
        for (int at = 0; at < rows.size(); at++) {
            characters += rows.get(at).stream()
                    .mapToInt(value -> value instanceof String text ? text.length() : 0)
                    .sum();
            if (characters > STATEMENT_CHARACTERS_MAX || at == rows.size() - 1) {
                Sql.insert(session, before, rows.subList(from, at + 1), "");
                from = at + 1;
                characters = 0;
            }
        }
    }
}
