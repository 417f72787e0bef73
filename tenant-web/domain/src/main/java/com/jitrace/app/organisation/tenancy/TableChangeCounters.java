package com.jitrace.app.organisation.tenancy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.Session;

/** Counts the changes of the listed tables in an organisation's database, so that each web node learns of those by the others. */
final class TableChangeCounters {
    /** The same in all organisations' databases. */
    private volatile Set<String> listed = Set.of();

    /** Empty in the control database. */
    static Map<String, Long> read(Session session) {
        return DatabasePlacement.CONTROL.tenant().equals(session.getTenantIdentifierValue())
                ? Map.of()
                : Sql.of("SELECT name, version FROM table_version").sums(session);
    }

    /** Call it last before the commit, because other writers of these tables wait from then on. */
    void raise(Session session, Set<String> changed) {
        if (listed.isEmpty()) {
            listed = Set.copyOf(read(session).keySet());
        }
        List<String> names = changed.stream().filter(listed::contains).toList();
        if (!names.isEmpty()) {
            Sql.of("UPDATE table_version SET version = version + 1 WHERE name IN (?)", names)
                    .execute(session);
        }
    }
}
