package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.jitrace.app.organisation.key.MasterKeyChecker;
import com.jitrace.app.sync.projection.ProjectionRepository;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.testing.SecondServer;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.placement.CrossServerDatabaseSnapshot;
import com.jitrace.launcher.placement.DatabaseMoveRecovery;
import com.jitrace.launcher.placement.DatabasePlacementCommands;
import com.jitrace.launcher.placement.DatabaseServerList;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.hibernate.exception.JDBCConnectionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The application on two real database servers. Nothing tells it of a move, so it is always a web node with an outdated placement. */
@Tag("deep-databases")
class SeveralServersIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int WRITERS = 3;
    private static final int SNAPSHOTS = 40;

    private static SecondServer second;
    private static TestOrganisation brand;
    private static OrganisationId neighbour;

    private final Databases databases = APPLICATION.the(Databases.class);
    private final List<String> said = new ArrayList<>();

    /** Ends a command as a kill does: no handler of the command runs, and its connections close. */
    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @BeforeAll
    static void start() throws IOException {
        brand = TestOrganisation.brand(APPLICATION, "Wanderer");
        brand.codes(brand.product("O'Neill \\ 茶"), 5);
        neighbour = TestOrganisation.partner(APPLICATION, "Neighbour", brand).id();
        second = APPLICATION.addSecondServer();
        APPLICATION.the(DatabasePlacements.class).registerServers();
    }

    /** Later test classes have one server. */
    @AfterAll
    static void stop() throws IOException {
        try (SecondServer leaving = second) {
            Sql away = Sql.of("SELECT organisation_id FROM placement WHERE server = 2");
            for (String id : TestSessions.inControlTransaction(away::texts)) {
                DatabasePlacementCommands.move(leaving.settings(), id, 1, line -> {});
                TestSessions.readOnly(new OrganisationId(id), Sql.of("SELECT height FROM rm_cursor")::number);
            }
        }
    }

    @Test
    void eachAcknowledgedWriteIsKeptExactlyOnceWhileAnOrganisationMovesThereAndBack() {
        long before = count(brand.id());
        AtomicLong acknowledged = new AtomicLong();
        whileRepeating(
                WRITERS,
                () -> {
                    try {
                        write(brand.id());
                        acknowledged.incrementAndGet();
                    } catch (JDBCConnectionException e) {
                        assertThat(e).rootCause().hasMessageContaining("is being moved");
                        write(neighbour);
                    }
                },
                () -> {
                    for (int moves = 0; moves < 2; moves++) {
                        move(otherServer(), "Comparing", () -> {
                            assertPaused();
                            write(neighbour);
                        });
                        write(brand.id());
                        acknowledged.incrementAndGet();
                    }
                });

        assertThat(count(brand.id())).isEqualTo(before + acknowledged.get());
        assertOneCopy();
    }

    @Test
    void aMoveWaitsForAnOpenTransaction() {
        long before = count(brand.id());
        int source = server();
        int target = otherServer();
        CompletableFuture<Void> moved = TestSessions.inTransaction(brand.id(), session -> {
            increment(session);
            CompletableFuture<Void> moving = CompletableFuture.runAsync(() -> move(target));
            String renaming =
                    "SELECT id FROM information_schema.processlist WHERE info LIKE 'RENAME%' AND state LIKE 'Waiting%'";
            while (query(source, renaming).isEmpty()) {
                assertThat(moving).isNotDone();
            }
            return moving;
        });
        moved.join();

        assertThat(server()).isEqualTo(target);
        assertThat(count(brand.id())).isEqualTo(before + 1);
    }

    @Test
    void aMovedBrandGoesOnWorkingBehindItsWall() {
        move(2);
        String ref = brand.codes(brand.product("After the move"), 3);
        String followed = databases.inTransaction(brand.id(), APPLICATION.the(ProjectionRepository.class)::digest);
        OrganisationId newcomer = APPLICATION.the(OrganisationDirectory.class).prepare();

        assertThat(query(2, "SELECT ref FROM " + database() + ".rm_run")).contains(ref);
        assertThat(APPLICATION.the(Projector.class).rebuild(brand.id())).isEqualTo(followed);
        assertThat(APPLICATION.the(DatabasePlacements.class).read(newcomer).server())
                .isEqualTo(2);
        assertThatThrownBy(() -> TestSessions.inTransaction(
                        newcomer, Sql.of("SELECT name FROM " + database() + ".product")::texts))
                .hasMessageContaining("denied");
        assertThat(APPLICATION.count(() -> count(brand.id())).statements())
                .as("statements on the first server")
                .isEqualTo(APPLICATION.count(() -> {}).statements());
        DatabasePlacementCommands.list(second.settings(), said::add);
        assertThat(String.join("\n", said))
                .containsSubsequence("server 1,", "Neighbour", "server 2, organisations: 2", brand.name());
    }

    @ParameterizedTest
    @CsvSource({"Pausing,false", "Comparing,false", "Switching,true", "works on,true"})
    void aKilledMoveIsUndoneOrCompleted(String step, boolean arrives) {
        write(brand.id());
        long before = count(brand.id());
        int expected = arrives ? otherServer() : server();
        assertThatThrownBy(() -> move(otherServer(), step, () -> {
                    throw new Killed();
                }))
                .isInstanceOf(Killed.class);

        DatabaseMoveRecovery.finishAbandoned(second.servers(), said::add);

        assertThat(server()).isEqualTo(expected);
        assertThat(count(brand.id())).isEqualTo(before);
        assertOneCopy();
    }

    @Test
    void aCopyThatDiffersIsDroppedAndAMigrationMakesNoTablesMeanwhile() {
        DatabasePlacement source = APPLICATION.the(DatabasePlacements.class).read(brand.id());
        int target = otherServer();

        assertThatThrownBy(() -> move(target, "Comparing", () -> {
                    assertThatThrownBy(() ->
                                    APPLICATION.the(DatabaseProvisioner.class).upgrade(source))
                            .hasMessageContaining("has no tables");
                    execute(target, "UPDATE " + database() + "in.product SET name = UPPER(name)");
                }))
                .hasMessageContaining("undone");

        assertThat(said).contains("The move stopped: the copy of the table product differs from the source");
        assertThat(server()).isEqualTo(source.server());
        write(brand.id());
        assertOneCopy();
    }

    @Test
    void aTargetThatFailsLeavesTheOrganisationWhereItWas() {
        assumeTrue(second.isEmbedded());
        move(1);
        try {
            assertThatThrownBy(() -> move(2, "Copying", second::stop)).hasMessageContaining("server 2");
            write(brand.id());
            assertThatThrownBy(() -> move(2)).hasMessageContaining("cannot be reached");
        } finally {
            second.startAgain();
        }
        DatabaseMoveRecovery.finishAbandoned(second.servers(), said::add);

        assertThat(server()).isEqualTo(1);
        assertOneCopy();
    }

    @Test
    void aServerThatIsDownFailsOnlyItsOwnOrganisations() {
        assumeTrue(second.isEmbedded());
        move(2);
        second.stop();
        try {
            assertThatThrownBy(() -> write(brand.id())).isInstanceOf(JDBCConnectionException.class);
            write(neighbour);
            APPLICATION.the(MasterKeyChecker.class).check();
            write(APPLICATION.the(OrganisationDirectory.class).prepare());
            DatabasePlacementCommands.list(second.settings(), said::add);
            assertThat(said).anyMatch(line -> line.matches("server 2, .*DOWN.*"));
        } finally {
            second.startAgain();
        }
        write(brand.id());
    }

    @Test
    void wrongSettingsAndArgumentsAreRefusedBeforeAnythingIsPaused() {
        move(2);
        second.leave();
        try {
            assertThatThrownBy(APPLICATION.the(DatabasePlacements.class)::registerServers)
                    .isInstanceOf(StartRefusedException.class)
                    .hasMessageContaining("JITRACE_DB_2_URL");
        } finally {
            second.join();
        }
        assertThatThrownBy(() -> move(3)).hasMessageContaining("JITRACE_DB_3_URL");
        assertThatThrownBy(() -> DatabasePlacementCommands.move(second.settings(), "Nobody", 1, said::add))
                .hasMessageContaining("No organisation has the name");
        execute(1, "DELETE FROM jitracecontrol.database_server WHERE number = 1");
        try {
            assertThatThrownBy(() -> move(1)).hasMessageContaining("restart each web node");
        } finally {
            APPLICATION.the(DatabasePlacements.class).registerServers();
        }
        write(brand.id());
    }

    /** A writer counts up on server 1 and then on server 2, so at any one moment the first is ahead by one or by nothing. */
    @Test
    void aSnapshotShowsBothServersAtOneMoment() {
        move(2);
        long offset = count(neighbour) - count(brand.id());
        whileRepeating(
                1,
                () -> {
                    write(neighbour);
                    write(brand.id());
                },
                () -> {
                    for (int i = 0; i < SNAPSHOTS; i++) {
                        assertThat(leadInSnapshot() - offset).isBetween(0L, 1L);
                    }
                });
    }

    @Test
    void aClosedGateHoldsBackChangesAndLetsQueriesPass() throws SQLException {
        assumeTrue(second.isEmbedded());
        move(2);
        long before = count(brand.id());
        CompletableFuture<Void> writing;
        try (DatabaseServerList servers = second.servers()) {
            JdbcStatements.execute(servers.connection(2), "START TRANSACTION");
            JdbcStatements.execute(
                    servers.connection(2), "SELECT id FROM " + AdditionalDatabaseServer.COMMIT_GATE + " FOR UPDATE");
            writing = CompletableFuture.runAsync(() -> write(brand.id()));
            while (query(2, "SELECT id FROM information_schema.processlist WHERE info LIKE '%IN SHARE MODE'")
                    .isEmpty()) {
                assertThat(writing).isNotDone();
            }
            assertThat(count(brand.id())).isEqualTo(before);
        }
        writing.join();
    }

    private long leadInSnapshot() {
        try (DatabaseServerList servers = second.servers()) {
            List<CrossServerDatabaseSnapshot.Part> parts =
                    CrossServerDatabaseSnapshot.take(servers, said::add).parts();
            return countIn(parts.get(0), neighbour) - countIn(parts.get(1), brand.id());
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static long countIn(CrossServerDatabaseSnapshot.Part part, OrganisationId organisation)
            throws SQLException {
        assertThat(part.databases()).contains(organisation.databaseName());
        return JdbcStatements.list(
                        part.connection(),
                        "SELECT bytes FROM " + organisation.databaseName() + ".media_space",
                        row -> row.getLong(1))
                .getFirst();
    }

    private static void whileRepeating(int threads, Runnable repeated, Runnable work) {
        AtomicBoolean running = new AtomicBoolean(true);
        Runnable loop = () -> {
            while (running.get()) {
                repeated.run();
            }
        };
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            List<CompletableFuture<Void>> loops = Stream.generate(() -> CompletableFuture.runAsync(loop, pool))
                    .limit(threads)
                    .toList();
            try {
                work.run();
            } finally {
                running.set(false);
            }
            loops.forEach(CompletableFuture::join);
        }
    }

    private void move(int target) {
        DatabasePlacementCommands.move(second.settings(), brand.name(), target, said::add);
    }

    /** Runs the action when the command announces this step. */
    private void move(int target, String step, Runnable action) {
        DatabasePlacementCommands.move(second.settings(), brand.id().value(), target, line -> {
            said.add(line);
            if (line.contains(step)) {
                action.run();
            }
        });
    }

    private void assertPaused() {
        assertThatThrownBy(() -> write(brand.id())).rootCause().hasMessageContaining("is being moved");
    }

    private static void assertOneCopy() {
        String copies = "SHOW DATABASES LIKE '" + database() + "%'";
        assertThat(query(server(), copies)).containsExactly(database());
        assertThat(query(otherServer(), copies)).isEmpty();
        assertThat(query(
                        server(),
                        "SELECT DISTINCT unique_constraint_schema FROM information_schema.referential_constraints WHERE constraint_schema = '"
                                + database() + "'"))
                .containsExactly(database());
    }

    private void write(OrganisationId organisation) {
        TestSessions.inTransaction(organisation, SeveralServersIT::increment);
    }

    private static boolean increment(Session session) {
        Sql.of("UPDATE media_space SET bytes = bytes + 1").execute(session);
        return true;
    }

    private long count(OrganisationId organisation) {
        return TestSessions.inTransaction(organisation, Sql.of("SELECT bytes FROM media_space")::number);
    }

    private static String database() {
        return brand.id().databaseName();
    }

    private static int server() {
        return APPLICATION.the(DatabasePlacements.class).read(brand.id()).server();
    }

    private static int otherServer() {
        return server() == 1 ? 2 : 1;
    }

    private static List<String> query(int server, String query) {
        try (DatabaseServerList servers = second.servers()) {
            return JdbcStatements.texts(servers.connection(server), query);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void execute(int server, String sql) {
        try (DatabaseServerList servers = second.servers()) {
            JdbcStatements.execute(servers.connection(server), sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
