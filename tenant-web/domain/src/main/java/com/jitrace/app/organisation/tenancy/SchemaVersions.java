package com.jitrace.app.organisation.tenancy;

import java.sql.ResultSet;
import java.sql.SQLException;

/** The newest migrations of an organisation's own tables and of its read model. */
record SchemaVersions(int organisation, int readModel) {
    static SchemaVersions read(ResultSet row) throws SQLException {
        return new SchemaVersions(row.getInt("organisation_version"), row.getInt("read_model_version"));
    }

    boolean isNewerThan(SchemaVersions other) {
        return organisation > other.organisation || readModel > other.readModel;
    }
}
