package com.jitrace.app.organisation.grantor;

import com.jitrace.app.organisation.tenancy.Sql;

/** What this package reads from the tables of others. */
public final class GrantorFactQueries {

    private GrantorFactQueries() {}

    /** For an insert into {@link #COLUMNS}. */
    public static Sql values(Grantor grantor) {
        return Sql.of("?, ?, ?", grantor.accountId(), grantor.generation(), grantor.keyLine());
    }

    /** For an update. */
    public static Sql assignments(Grantor grantor) {
        return Sql.of(
                "account_id = ?, generation = ?, key_line = ?",
                grantor.accountId(),
                grantor.generation(),
                grantor.keyLine());
    }
}
