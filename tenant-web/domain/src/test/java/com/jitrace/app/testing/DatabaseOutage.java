package com.jitrace.app.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** Takes an organisation's database out of service until it is closed, as a move to another server does. */
public final class DatabaseOutage implements AutoCloseable {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final OrganisationId organisation;

    public DatabaseOutage(OrganisationId organisation) throws SQLException {
        this.organisation = organisation;
        setStage("COPYING");
        // a web node learns of a move when it misses a table
        assertThatThrownBy(() -> TestSessions.readOnly(organisation, Sql.of("SELECT 1 FROM moved_away")::number))
                .rootCause()
                .hasMessageContaining("is being moved");
    }

    @Override
    public void close() throws SQLException {
        setStage("SETTLED");
    }

    private void setStage(String stage) throws SQLException {
        try (Connection server = APPLICATION.connectAsAdministrator();
                Statement statement = server.createStatement()) {
            statement.execute("UPDATE jitracecontrol.placement SET stage = '%s' WHERE organisation_id = '%s'"
                    .formatted(stage, organisation));
        }
    }
}
