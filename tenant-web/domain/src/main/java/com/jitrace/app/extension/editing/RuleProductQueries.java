package com.jitrace.app.extension.editing;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** Reads the names and GTINs of the products that a brand's rules can mean, in the open database. */
@Dependent
class RuleProductQueries {
    private static final int OFFERED_MAX = 200;

    private final Session session;

    @Inject
    RuleProductQueries(Session session) {
        this.session = session;
    }

    /** The GTINs of the products with this name, without regard to case. If none has it now, those that had it before. */
    List<String> gtinsNamed(String name) {
        List<String> current = Sql.of("SELECT gtin FROM product WHERE LOWER(name) = LOWER(?) ORDER BY gtin", name)
                .texts(session);
        return !current.isEmpty() ? current : Sql.of("""
                SELECT DISTINCT p.gtin FROM product p JOIN product_version v ON v.product_id = p.id JOIN document d ON d.hash = v.sheet_hash
                WHERE LOWER(JSON_UNQUOTE(JSON_EXTRACT(d.content, '$.name'))) = LOWER(?) ORDER BY p.gtin""", name).texts(session);
    }

    /** Names by GTIN: of these products, and of the newest ones, which a form offers. */
    Map<String, String> names(List<String> gtins) {
        Map<String, String> names = new LinkedHashMap<>();
        read(
                Sql.of(
                        "SELECT gtin, name FROM product WHERE NOT withdrawn ORDER BY created_at DESC LIMIT ?",
                        OFFERED_MAX),
                names);
        if (!gtins.isEmpty()) {
            read(Sql.of("SELECT gtin, name FROM product WHERE gtin IN (?)", gtins), names);
        }
        return names;
    }

    private void read(Sql query, Map<String, String> names) {
        query.list(session, row -> Map.entry(row.getString("gtin"), row.getString("name")))
                .forEach(product -> names.put(product.getKey(), product.getValue()));
    }
}
