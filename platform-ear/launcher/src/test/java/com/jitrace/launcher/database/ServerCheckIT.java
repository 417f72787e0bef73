package com.jitrace.launcher.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.settings.LauncherSettings.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ServerCheckIT {
    private static final Login LEAST = new Login("least", "only for this test");
    private static DataFolder folder;
    private static EmbeddedDatabase database;

    @BeforeAll
    static void start() throws IOException {
        folder = DataFolder.open(Files.createTempDirectory("check"), line -> {});
        database = EmbeddedDatabase.start(folder);
    }

    @AfterAll
    static void stop() throws IOException {
        database.close();
        folder.close();
        DataFolder.delete(folder.root());
    }

    @Test
    void aServerWithItsTwoLoginsLacksNothingAsOftenAsItIsAsked() {
        assertThat(lacks(database.administrator(), database.pool())).isEmpty();
        assertThat(lacks(database.administrator(), database.pool())).isEmpty();
    }

    /** Each right is named when it is missing, and the named lines are enough. */
    @Test
    void anAdministratorWithoutRightsIsToldTheLinesThatGiveThem() {
        run("CREATE OR REPLACE USER 'least'@'127.0.0.1' IDENTIFIED BY '" + LEAST.password() + "'");
        run("DROP ROLE IF EXISTS jitrace_lobby");
        List<String> grants = DatabaseAdminRights.grants(true, "'least'@'127.0.0.1'");
        for (String grant : grants) {
            assertThat(lacks(LEAST, database.pool()))
                    .singleElement()
                    .asString()
                    .contains("The administrator least cannot run", grant)
                    .doesNotContain("\n", LEAST.password());
            run(grant);
        }
        assertThat(lacks(LEAST, database.pool())).isEmpty();
        run("CREATE OR REPLACE ROLE jitrace_lobby");
        assertThat(lacks(LEAST, database.pool()))
                .singleElement()
                .asString()
                .endsWith("GRANT jitrace_lobby TO 'least'@'127.0.0.1' WITH ADMIN OPTION;");
        run("GRANT jitrace_lobby TO 'least'@'127.0.0.1' WITH ADMIN OPTION");
        assertThat(lacks(LEAST, database.pool())).isEmpty();
        run("DROP ROLE jitrace_lobby");
    }

    @Test
    void aSmallPacketAWrongPasswordAndAMissingLoginAreToldWithWhatToDo() {
        assertThat(lacks(new Login("nobody", "x"), database.pool()))
                .singleElement()
                .asString()
                .contains("refuses the administrator nobody", "JITRACE_DB_ADMIN_PASSWORD");
        run("SET GLOBAL max_allowed_packet = 1048576");
        try {
            assertThat(lacks(database.administrator(), new Login("nobody", "x")))
                    .satisfiesExactly(
                            packet -> assertThat(packet).contains("1048576", "max_allowed_packet=16M"),
                            pool -> assertThat(pool).contains("refuses the pool nobody", "CREATE USER 'nobody'@'%'"));
        } finally {
            run("SET GLOBAL max_allowed_packet = 16777216");
        }
        assertThat(lacks(database.administrator(), new Login(database.pool().user(), "x")))
                .singleElement()
                .asString()
                .contains("JITRACE_DB_PASSWORD")
                .doesNotContain("CREATE USER");
    }

    @Test
    void versionsAreReadInEachFormThatServersWrite() {
        assertThat(DatabaseServerVersion.of("5.7.44-log").isTooOld()).isTrue();
        assertThat(DatabaseServerVersion.of("8.0.44").isTooOld()).isTrue();
        assertThat(DatabaseServerVersion.of("8.3.0").isTooOld()).isTrue();
        assertThat(DatabaseServerVersion.of("9.0.1").isTooOld()).isFalse();
        assertThat(DatabaseServerVersion.of("8.0.10-11.4.5-MariaDB").isTooOld()).isFalse();
        assertThat(DatabaseServerVersion.of("5.7.19-10.11.18-MariaDB").isTooOld())
                .isFalse();
        assertThat(DatabaseServerVersion.of("8.4.2").isTooOld()).isFalse();
        assertThat(DatabaseServerVersion.of("5.5.5-10.5.29-MariaDB").isTooOld()).isTrue();
        assertThat(DatabaseServerVersion.of("10.11.18-MariaDB-0+deb12u1")).hasToString("MariaDB 10.11");
        assertThat(DatabaseServerVersion.of("11.8.9-MariaDB-0+deb13u1 from Debian")
                        .isTooOld())
                .isFalse();
    }

    @Test
    void theManualHasTheSameLines() throws IOException {
        String manual =
                Files.readString(Path.of(System.getProperty("jitrace.root", "../.."), "docs/operate/install.md"));
        for (boolean mariaDb : List.of(true, false)) {
            assertThat(manual.replaceAll("\\s+", " "))
                    .contains(DatabaseAdminRights.grants(mariaDb, "'jitrace_admin'@'%'"))
                    .contains(DatabaseAdminRights.grantsWithoutWildcards("'jitrace_admin'@'%'"));
        }
    }

    @Test
    void theTablesOfOrganisationsAreCountedAndTooManyAreNoted() {
        String name = "jt" + "a".repeat(24);
        run("CREATE DATABASE " + name);
        run("CREATE TABLE " + name + ".one (id INT)");

        assertThat(TableCount.on(new External(
                        External.FIRST, database.url(), database.administrator(), database.pool(), Optional.empty())))
                .isEqualTo(new TableCount(1, 1));
        assertThatThrownBy(new TableCount(40_001, 270)::check).hasMessageContaining("add a database server");
    }

    private static List<String> lacks(Login administrator, Login pool) {
        return DatabaseServerCheck.lacks(
                new External(External.FIRST, database.url(), administrator, pool, Optional.empty()));
    }

    private static void run(String sql) {
        assertThat(DatabaseConnectionResult.of(
                        database.url() + "?" + database.options(), database.administrator(), sql))
                .isInstanceOf(DatabaseConnectionResult.Done.class);
    }
}
