package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.jitrace.app.testing.TestApplication;
import com.mysql.cj.jdbc.MysqlDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class DatabaseServerPoolTest {
    private static DatabaseServerPool poolWith(String option) {
        DatabaseAdminLogin login =
                TestApplication.running().the(DatabaseServers.class).login(DatabaseServers.FIRST);
        MysqlDataSource source = new MysqlDataSource();
        source.setUrl(login.url("") + "&" + option);
        source.setUser(login.user());
        source.setPassword(login.password());
        return new DatabaseServerPool(DatabaseServers.FIRST, source);
    }

    @Test
    void aPoolThatPreparesStatementsOnTheServerNeverGivesAConnection() throws SQLException {
        DatabaseServerPool unsafe = poolWith("useServerPrepStmts=true");
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatExceptionOfType(StartRefusedException.class)
                    .isThrownBy(unsafe::borrow)
                    .withMessageContaining("useServerPrepStmts=false");
        }
        try (Connection connection = poolWith("useServerPrepStmts=false").borrow()) {
            assertThat(connection.isValid(0)).isTrue();
        }
    }
}
