package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.SlotOwner;
import com.jitrace.app.testing.TestApplication;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionSharesTest {
    private static final String CONTROL = DatabasePlacement.CONTROL.tenant();
    private static final DatabaseDeadline.Limit LONG = new DatabaseDeadline.Limit(Duration.ofHours(1));

    private final TestApplication application = TestApplication.running();
    private final DataSource pool = (DataSource) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> connection());
    private final TenantConnectionProvider provider = new TenantConnectionProvider(server -> pool);

    /** Visitors borrow under a deadline, as all public requests do. */
    @ParameterizedTest
    @ValueSource(strings = {"busy", SlotOwner.VISITORS})
    void anOwnerWaitsAtItsShareWhileOthersAndItsOwnSecondConnectionsDoNot(String busy) throws Exception {
        List<Connection> open = new ArrayList<>(List.of(borrow(busy)));
        while (open.size() < ConnectionShares.SHARE) {
            open.add(onAnotherThread(busy).get());
        }
        FutureTask<Connection> further = onAnotherThread(busy);
        while (slots().waiting() == 0 && !further.isDone()) {
            Thread.onSpinWait();
        }

        open.add(onAnotherThread("other").get());
        open.add(onAnotherThread(SlotOwner.NOBODY).get());
        open.add(borrow(busy));
        boolean waited = !further.isDone();
        for (Connection connection : open) {
            provider.releaseConnection(CONTROL, connection);
        }
        provider.releaseConnection(CONTROL, further.get());

        assertThat(waited).isTrue();
        assertThat(slots().taken()).isZero();
    }

    @Test
    void aVisitorsTransactionHoldsOneSlotUntilItsConnectionIsReleased() throws SQLException {
        try (SlotOwner.Scope scope = SlotOwner.enter(SlotOwner.VISITORS);
                DatabaseDeadline deadline = LONG.forChanging()) {
            DatabaseDeadline.noteTransaction(true);
            Connection connection = provider.getConnection(CONTROL);
            int taken = slots().taken();
            provider.releaseConnection(CONTROL, connection);

            assertThat(taken).isOne();
            assertThat(slots().taken()).isZero();
        }
    }

    @Test
    void aVisitorWaitsForItsShareOnlyUntilItsDeadlineAndLeavesNoSlotTaken() throws Exception {
        List<Connection> open = new ArrayList<>();
        while (open.size() < ConnectionShares.SHARE) {
            open.add(onAnotherThread(SlotOwner.VISITORS).get());
        }
        try (SlotOwner.Scope scope = SlotOwner.enter(SlotOwner.VISITORS);
                DatabaseDeadline deadline = new DatabaseDeadline.Limit(Duration.ofMillis(50)).forReading()) {
            assertThatThrownBy(() -> provider.getConnection(CONTROL)).hasStackTraceContaining("does not answer");
        } finally {
            for (Connection connection : open) {
                provider.releaseConnection(CONTROL, connection);
            }
        }

        while (slots().taken() > 0) {
            Thread.onSpinWait();
        }
    }

    private static MemoryWorkSlots slots() {
        return MemoryWorkSlots.known().stream()
                .filter(slots -> slots.kind().equals("connections to database server 1"))
                .findFirst()
                .orElseThrow();
    }

    private FutureTask<Connection> onAnotherThread(String owner) {
        FutureTask<Connection> task = new FutureTask<>(() -> borrow(owner));
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    private Connection borrow(String owner) throws SQLException {
        try (SlotOwner.Scope scope = SlotOwner.enter(owner);
                DatabaseDeadline deadline = owner.equals(SlotOwner.VISITORS) ? LONG.forReading() : null) {
            return provider.getConnection(CONTROL);
        }
    }

    private Connection connection() throws SQLException {
        Connection connection = application.connectAsAdministrator();
        connection.setCatalog(CONTROL);
        return connection;
    }
}
