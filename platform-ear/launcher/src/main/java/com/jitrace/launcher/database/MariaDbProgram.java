package com.jitrace.launcher.database;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@code mariadbd} that runs on this machine: the packed one, or else one that is installed.
 *
 * @param share the folder of its messages and of the scripts for the system tables
 * @param number like 11.4.5
 */
record MariaDbProgram(Path executable, Path share, String number) {
    /** In the database's folder; without it, the packed server has written the data. */
    private static final String WRITTEN_BY = "jitrace-server-version";

    private static final String PACKED_NUMBER = "11.4.5";
    private static final Pattern NUMBER = Pattern.compile("(\\d+\\.\\d+\\.\\d+)-MariaDB");
    /** Debian leaves it out of the path of ordinary users. */
    private static final String SERVERS = "/usr/sbin";

    /** Prefers the version that has written the data, and never takes an older one. */
    static MariaDbProgram choose(Path home, Path data, String searchPath) throws IOException {
        Optional<DatabaseServerVersion> writer = writerOf(data);
        List<MariaDbProgram> found = new ArrayList<>();
        if (isMachineOfThePackedOne()) {
            tried(MariaDbServerExtractor.unpack(home.resolve("mariadb-" + PACKED_NUMBER))
                            .resolve("bin/mariadbd"))
                    .ifPresent(found::add);
        }
        Predicate<MariaDbProgram> same =
                program -> writer.map(program.version()::equals).orElse(true);
        if (found.stream().noneMatch(same)) {
            installed(searchPath).ifPresent(found::add);
        }
        if (found.isEmpty()) {
            throw noneRuns();
        }
        return found.stream()
                .filter(same)
                .findFirst()
                .or(() -> found.stream()
                        .filter(program -> !program.version().isBefore(writer.orElseThrow()))
                        .findFirst())
                .orElseThrow(() -> new StartFailedException(writer.orElseThrow() + " has written " + data
                        + ", and this machine has only " + found.getLast().version()
                        + ": put a newer mariadbd on the PATH, or restore a backup into an empty data folder"));
    }

    static String searchPath() {
        return System.getenv().getOrDefault("PATH", "") + ":" + SERVERS;
    }

    static boolean isMachineOfThePackedOne() {
        return machine().equals("Linux amd64");
    }

    private static String machine() {
        return System.getProperty("os.name") + " " + System.getProperty("os.arch");
    }

    static StartFailedException noneRuns() {
        if (isMachineOfThePackedOne()) {
            SystemLibraries.check();
        }
        return new StartFailedException(
                "The packed database does not run here (" + machine()
                        + "): put mariadbd 10.6 or newer on the PATH (apt install mariadb-server-core, brew install mariadb), or set JITRACE_DB_URL");
    }

    static Optional<MariaDbProgram> installed(String searchPath) {
        return Stream.of(searchPath.split(":", -1))
                .map(folder -> Path.of(folder, "mariadbd"))
                .filter(file -> file.isAbsolute() && Files.isExecutable(file))
                .flatMap(file -> tried(file).stream())
                .filter(program -> !program.version().isTooOld())
                .findFirst();
    }

    /** Empty if it does not run, or lacks its scripts. */
    private static Optional<MariaDbProgram> tried(Path file) {
        try {
            Path executable = file.toRealPath();
            Process process = new ProcessBuilder(executable.toString(), "--no-defaults", "--version")
                    .redirectErrorStream(true)
                    .start();
            Matcher number =
                    NUMBER.matcher(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            if (!number.find()) {
                return Optional.empty();
            }
            return Stream.of("../share/mariadb", "../share/mysql", "../share")
                    .map(share -> executable.resolveSibling(share).normalize())
                    .filter(share -> Files.exists(share.resolve("maria_add_gis_sp_bootstrap.sql")))
                    .findFirst()
                    .map(share -> new MariaDbProgram(executable, share, number.group(1)));
        } catch (IOException e) {
            // a program for another kind of machine cannot even be started
            return Optional.empty();
        }
    }

    private static Optional<DatabaseServerVersion> writerOf(Path data) throws IOException {
        if (Files.notExists(data.resolve("mysql"))) {
            return Optional.empty();
        }
        Path note = data.resolve(WRITTEN_BY);
        return Optional.of(DatabaseServerVersion.of(
                (Files.exists(note) ? Files.readString(note).strip() : PACKED_NUMBER) + "-MariaDB"));
    }

    void noteAsWriterOf(Path data) throws IOException {
        if (!writerOf(data).equals(Optional.of(version()))) {
            Files.writeString(data.resolve(WRITTEN_BY), number);
        }
    }

    DatabaseServerVersion version() {
        return DatabaseServerVersion.of(number + "-MariaDB");
    }

    /**
     * Connector/J asks a MySQL 8 for {@code transaction_isolation}, which MariaDB has from 11.1 on. Both numbers are below the oldest MySQL that the
     * driver supports, so run {@code InstalledDatabaseIT} with each new driver. Our own check reads the number of MariaDB.
     */
    String announcedVersion() {
        return (version().isBefore(new DatabaseServerVersion(true, 11, 1)) ? "5.7.19-" : "8.0.10-") + number
                + "-MariaDB";
    }

    Path base() {
        return executable.resolveSibling("..").normalize();
    }

    /** The scripts that make the system tables, in their order. */
    List<Path> systemTables() {
        String maker = Files.exists(share.resolve("mariadb_system_tables.sql")) ? "mariadb" : "mysql";
        return Stream.of(
                        maker + "_system_tables.sql",
                        maker + "_performance_tables.sql",
                        maker + "_system_tables_data.sql",
                        "fill_help_tables.sql",
                        "maria_add_gis_sp_bootstrap.sql",
                        maker + "_sys_schema.sql")
                .map(share::resolve)
                .toList();
    }
}
