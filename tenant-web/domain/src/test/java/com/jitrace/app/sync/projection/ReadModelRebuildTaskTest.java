package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestSessions;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class ReadModelRebuildTaskTest {
    private final TestApplication application = TestApplication.running();
    private final Databases databases = application.the(Databases.class);
    private final TestChannel channel = TestChannel.unshared("Rebuilt");
    private final OrganisationId brand = channel.brand().id();

    @Test
    void duringARequestedRebuildNoQueryMeetsAHalfBuiltModel() {
        String digest = databases.inTransaction(brand, application.the(ProjectionRepository.class)::digest);
        TestSessions.inTransaction(brand, session -> {
            Sql.of("DELETE FROM rm_lot").execute(session);
            Sql.of("INSERT INTO read_model_rebuild VALUES (99)").execute(session);
            return true;
        });
        application.clock().move(Duration.ofMinutes(4));
        Set<Long> runsSeen = new HashSet<>(Set.of(rowsOf("rm_run")));
        CompletableFuture<?> upkeep = CompletableFuture.runAsync(application::upkeep);
        while (!upkeep.isDone()) {
            runsSeen.add(rowsOf("rm_run"));
        }
        upkeep.join();

        assertThat(runsSeen).containsExactly(2L);
        assertThat(databases.<String>inTransaction(brand, application.the(ProjectionRepository.class)::digest))
                .isEqualTo(digest);
        assertThat(rowsOf("read_model_rebuild")).isZero();
        channel.ship(channel.items(0, 1));
        assertThat(rowsOf("rm_run")).isEqualTo(3);
    }

    private long rowsOf(String table) {
        return TestSessions.readOnly(brand, Sql.of("SELECT COUNT(*) FROM " + table)::number);
    }
}
