package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import java.lang.reflect.Proxy;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class DatabaseDeadlineTest {
    private static final String CONTROL = DatabasePlacement.CONTROL.tenant();
    private static final DatabaseDeadline.Limit SHORT = new DatabaseDeadline.Limit(Duration.ofMillis(500));
    private static final DatabaseDeadline.Limit LONG = new DatabaseDeadline.Limit(Duration.ofHours(1));

    private final TestApplication application = TestApplication.running();
    private final BlockingQueue<Connection> available = new LinkedBlockingQueue<>();
    private final DataSource pool = (DataSource) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {DataSource.class},
            (proxy, method, arguments) -> available.take());
    private final TenantConnectionProvider provider = new TenantConnectionProvider(server -> pool);

    @Test
    void afterOneWaitForASilentServerRequestsFailAtOnceUntilItAnswers() throws Exception {
        for (DatabaseDeadline.Limit limit : List.of(SHORT, LONG)) {
            try (DatabaseDeadline deadline = limit.forReading()) {
                assertThatThrownBy(() -> provider.getConnection(CONTROL)).hasStackTraceContaining("does not answer");
            }
        }

        Connection late = offerConnection();
        while (!late.isClosed()) {
            Thread.onSpinWait();
        }
        Connection next = offerConnection();
        try (DatabaseDeadline deadline = LONG.forReading()) {
            assertThat(provider.getConnection(CONTROL)).isSameAs(next);
            provider.releaseConnection(CONTROL, next);
        }
    }

    @Test
    void aStatementWithoutAnAnswerEndsAndItsRequestAsksNoMore() throws SQLException {
        offerConnection();
        try (DatabaseDeadline deadline = SHORT.forReading()) {
            Connection connection = provider.getConnection(CONTROL);
            assertThatThrownBy(() -> SchemaCloneScript.column(connection, "SELECT SLEEP(20)", 1))
                    .hasRootCauseInstanceOf(SocketTimeoutException.class);
            provider.releaseConnection(CONTROL, connection);

            assertThatThrownBy(() -> provider.getConnection(CONTROL)).hasStackTraceContaining("has just failed");
        }
    }

    @Test
    void aTransactionStaysOne() {
        try (DatabaseDeadline deadline = LONG.forReading()) {
            assertThat(TestSessions.<Long>inControlTransaction(Sql.of("SELECT @@autocommit")::number))
                    .isZero();
        }
    }

    @Test
    void thePoolGetsItsTimeoutBack() throws SQLException {
        try (Connection connection = offerConnection();
                DatabaseDeadline deadline = LONG.forReading()) {
            int usual = connection.getNetworkTimeout();
            assertThat(deadline.borrow(1, new DatabaseServerPool(1, pool)).getNetworkTimeout())
                    .isNotEqualTo(usual);
            deadline.release(connection);
            assertThat(connection.getNetworkTimeout()).isEqualTo(usual);
        }
    }

    private Connection offerConnection() throws SQLException {
        Connection connection = application.connectAsAdministrator();
        connection.setCatalog(CONTROL);
        available.add(connection);
        return connection;
    }
}
