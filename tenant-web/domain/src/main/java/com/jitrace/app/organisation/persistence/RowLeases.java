package com.jitrace.app.organisation.persistence;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.Set;

/** Serves the tables whose rows a web node leases by writing its id into the column {@code lease_holder}. */
public final class RowLeases {
    private RowLeases() {}

    /** Returns the expression for when a row is due: at once if its holder is one of the silent nodes, and otherwise at the usual time. */
    public static Sql dueAt(String usualTime, Set<String> silentNodes) {
        return Sql.of("IF(lease_holder IN (?), 0, " + usualTime + ")", silentNodes);
    }
}
