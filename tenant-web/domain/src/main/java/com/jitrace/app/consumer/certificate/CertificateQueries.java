package com.jitrace.app.consumer.certificate;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.Map;
import java.util.Set;

/** What this package reads from the tables of others. */
final class CertificateQueries {
    private static final String SAME_ITEM =
            " FROM rm_event n WHERE n.ref = e.ref AND n.span_level = 0 AND n.first_index = e.first_index";

    static final Map<String, Sql> SET_IF = Map.of(
            "revocation",
                    Sql.of(
                            "EXISTS (SELECT 1" + SAME_ITEM
                                    + " AND n.act IN (?, 'renounce', 'void') AND n.leaf_index > e.leaf_index)",
                            StatusLists.MAKE_AN_OWNER),
            "suspension",
                    Sql.of("'stolen' = (SELECT n.act" + SAME_ITEM
                            + " AND n.act IN ('stolen', 'found', 'void') ORDER BY n.leaf_index DESC LIMIT 1)"));

    private CertificateQueries() {}

    static Set<String> purposes() {
        return SET_IF.keySet();
    }
}
