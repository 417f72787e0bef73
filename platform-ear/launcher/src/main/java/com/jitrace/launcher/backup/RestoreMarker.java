package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tells the application of a restore. It is stored in the control database, so that it reaches whichever web node starts first.
 *
 * @param laterEntries the lines of {@code chain.jar since}; empty if no newer chain was read
 * @param adopted empty unless the restored chain has taken over the blocks of the newer one
 */
public record RestoreMarker(
        Instant backup,
        Instant restored,
        boolean keepKeys,
        Optional<List<String>> laterEntries,
        Optional<AdoptedBlocks> adopted) {
    private static final String ADOPTED = "adopted up to ";
    private static final String TABLE = InstalledDatabaseState.CONTROL + ".pending_restore";

    public record AdoptedBlocks(long after, long last) {}

    /** Takes over the blocks of the newer chain, if the options name one. */
    static RestoreMarker of(
            LauncherSettings settings, RestoreOptions options, Instant backup, long height, Consumer<String> say)
            throws IOException {
        if (options.newer().isEmpty()) {
            return new RestoreMarker(backup, Instant.now(), options.keepKeys(), Optional.empty(), Optional.empty());
        }
        say.accept("verifying " + options.newer().get());
        List<String> lines = new ChainCommandRunner(settings)
                .run(
                        "adopt",
                        Long.toString(height),
                        settings.home().toString(),
                        options.newer().get())
                .done();
        Optional<AdoptedBlocks> blocks = Optional.of(lines.getFirst())
                .filter(line -> line.startsWith(ADOPTED))
                .map(line -> new AdoptedBlocks(height, Long.parseLong(line.substring(ADOPTED.length()))));
        if (blocks.isEmpty()) {
            say.accept("WARNING: its blocks were " + lines.getFirst());
        }
        return new RestoreMarker(
                backup, Instant.now(), options.keepKeys(), Optional.of(lines.subList(1, lines.size())), blocks);
    }

    /** Works on the databases of any version. */
    public void store(Connection control) throws SQLException {
        JdbcStatements.execute(
                control,
                "CREATE TABLE IF NOT EXISTS " + TABLE
                        + " (id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY, kind VARCHAR(10) NOT NULL, content MEDIUMTEXT NOT NULL) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci");
        JdbcStatements.execute(control, "START TRANSACTION");
        add(control, "restored", Long.toString(restored.toEpochMilli()));
        add(control, "backup", Long.toString(backup.toEpochMilli()));
        if (!keepKeys) {
            add(control, "suspend", "");
        }
        if (adopted.isPresent()) {
            add(control, "after", Long.toString(adopted.get().after()));
            add(control, "adopted", Long.toString(adopted.get().last()));
        }
        if (laterEntries.isPresent()) {
            add(control, "compared", "");
            for (String entry : laterEntries.get()) {
                add(control, "entry", entry);
            }
        }
        JdbcStatements.execute(control, "COMMIT");
    }

    static void add(Connection control, String kind, String content) throws SQLException {
        JdbcStatements.update(
                control, "INSERT INTO " + TABLE + " (kind, content) VALUES (?, ?)", List.of(kind, content));
    }

    void tell(Consumer<String> say) {
        say.accept("The next start ends sessions, invitations and links, and tells each organisation what to check.");
        say.accept(
                keepKeys
                        ? "API keys, people and connections are kept: those that were ended after the backup may work again."
                        : "It suspends API keys, people and connections until their administrators confirm them.");
        if (adopted.isPresent()) {
            say.accept("It keeps what the newer chain has certified, up to block "
                    + adopted.get().last() + ": codes, sales, recalls, owners and their reports of theft.");
        } else if (laterEntries.isPresent()) {
            say.accept("It records again what the newer chain has of recalls (" + count("recall")
                    + ") and revocations (" + count("revoke") + "). Its other entries are lost.");
        } else {
            say.accept("WARNING: later codes, sales and owners are lost. If a node has later blocks, do not start:"
                    + " put the data back again, and add --newer <its url or folder>");
        }
    }

    private long count(String type) {
        return laterEntries.orElse(List.of()).stream()
                .filter(line -> line.endsWith("\"type\":\"" + type + "\"}"))
                .count();
    }
}
