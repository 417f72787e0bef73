package com.jitrace.app.organisation.grantor;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Who gave a lasting access.
 *
 * @param generation of the account at that time
 * @param keyLine of the API key that was used; "" in the console
 */
public record Grantor(String accountId, int generation, String keyLine) {
    public static final String COLUMNS = "account_id, generation, key_line";

    /** Of a link that an earlier release made without storing its account. */
    boolean isUnknown() {
        return accountId.isEmpty();
    }

    public static Grantor read(ResultSet row) throws SQLException {
        return new Grantor(row.getString("account_id"), row.getInt("generation"), row.getString("key_line"));
    }
}
