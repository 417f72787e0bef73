package com.jitrace.app.organisation.grantor;

import com.jitrace.app.organisation.tenancy.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;

/** For the repositories of tables that store a {@link AccessGrantor} in their rows. */
public final class AccessGrantorColumnQueries {

    private AccessGrantorColumnQueries() {}

    /** For an update. */
    public static Sql assignments(AccessGrantor grantor) {
        return Sql.of(
                "account_id = ?, generation = ?, key_line = ?",
                grantor.accountId(),
                grantor.generation(),
                grantor.keyLine());
    }

    public static AccessGrantor read(ResultSet row) throws SQLException {
        return new AccessGrantor(row.getString("account_id"), row.getInt("generation"), row.getString("key_line"));
    }
}
