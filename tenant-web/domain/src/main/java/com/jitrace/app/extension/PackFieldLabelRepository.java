package com.jitrace.app.extension;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.document.CanonicalValueJson;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** The labels of packs' fields, which stay readable when a pack is gone. */
@Dependent
class PackFieldLabelRepository {

    private final Session session;

    @Inject
    PackFieldLabelRepository(Session session) {
        this.session = session;
    }

    List<Map.Entry<String, String>> all() {
        return Sql.of("SELECT pack, labels FROM pack_label")
                .list(session, row -> Map.entry(row.getString("pack"), row.getString("labels")));
    }

    void store(String pack, Map<String, String> labels) {
        Sql.of(
                        "REPLACE INTO pack_label (pack, labels) VALUES (?, ?)",
                        pack,
                        CanonicalValueJson.json(labels).toString())
                .execute(session);
    }
}
