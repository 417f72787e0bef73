package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.placement.OrganisationPlacement;
import com.jitrace.launcher.placement.PlacementTable;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a restore must never take back: who may sign in, which goods are stopped, and which numbers are used. It is small, so it is written far more
 * often than a backup.
 *
 * @param stopsKnownUntil empty for a file of format 1, which has only the accounts
 */
public record AccessFile(Path file, Instant moment, Optional<Instant> stopsKnownUntil, List<AccessFileLine> lines) {
    static final String FORMAT = "jitrace-access";
    static final String ENCRYPTED = ".gpg";
    static final String PLAIN = ".txt";
    static final String PLAIN_NAMES = FORMAT + "-[0-9a-f]*\\.txt";

    /** Begins an organisation's lines, with its id and the last block that it had seen. */
    static final String ORGANISATION = "ORGANISATION";

    /** It is named after the first organisation, so that a restore never takes another installation's. */
    static String name(Connection control) throws SQLException {
        return FORMAT + "-"
                + String.join(
                        "",
                        JdbcStatements.texts(
                                control,
                                "SELECT LEFT(id, 8) FROM " + InstalledDatabaseState.CONTROL
                                        + ".organisation ORDER BY created_at, id LIMIT 1"));
    }

    public static AccessFile read(Path file, BackupDecryptor decryptor) throws IOException {
        try (InputStream in = file.toString().endsWith(PLAIN) ? Files.newInputStream(file) : decryptor.open(file)) {
            List<AccessFileLine> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(AccessFileLine::parse)
                    .toList();
            AccessFileLine header = lines.getFirst();
            Optional<Instant> stops = switch (header.kind() + " " + header.value(0)) {
                case FORMAT + " 1" -> Optional.empty();
                case FORMAT + " 2" -> Optional.of(Instant.parse(header.value(2)));
                default -> throw new IllegalArgumentException("unknown format");
            };
            return new AccessFile(file, Instant.parse(header.value(1)), stops, lines.subList(1, lines.size()));
        } catch (DateTimeParseException
                | IllegalArgumentException
                | NoSuchElementException
                | IndexOutOfBoundsException e) {
            throw new StartFailedException(file + " is damaged or from a newer version", e);
        }
    }

    /**
     * Brings the restored databases up to this file, which must be younger than their backup. Call it after {@link RestoreMarker#store}.
     */
    public void apply(DatabaseServerList servers, RestoreMarker mark, Consumer<String> say) throws SQLException {
        Connection control = servers.connection(External.FIRST);
        SignInRights.apply(control, lines, say);
        Map<String, List<AccessFileLine>> sections = sections();
        boolean whole = true;
        for (OrganisationPlacement organisation : new PlacementTable(servers).all()) {
            List<AccessFileLine> section = sections.getOrDefault(organisation.id(), List.of());
            if (!section.isEmpty()) {
                Connection database = servers.connection(organisation.server());
                database.setCatalog(organisation.database());
                whole &= applyStops(database, control, section, mark);
            }
        }
        if (whole && stopsKnownUntil.isPresent()) {
            RestoreMarker.add(
                    control, "known", Long.toString(stopsKnownUntil.get().toEpochMilli()));
            say.accept("Holds, marks, recalls and revoked authorisations are as of " + stopsKnownUntil.get() + ".");
        }
    }

    /** Returns false if the backup's version has no place for some of them. */
    private static boolean applyStops(
            Connection database, Connection control, List<AccessFileLine> section, RestoreMarker mark)
            throws SQLException {
        long height = Long.parseLong(section.getFirst().value(1));
        boolean hasBlocks =
                mark.adopted().filter(blocks -> blocks.last() >= height).isPresent();
        boolean whole = true;
        JdbcStatements.execute(database, "START TRANSACTION");
        for (CarriedTable table : CarriedTable.values()) {
            if (hasBlocks || !table.needsBlocks()) {
                whole &= table.apply(database, section);
            }
        }
        if (!hasBlocks) {
            ChainStops stops = new ChainStops(database);
            stops.holdItemsOfLostLots(section);
            for (AccessFileLine lost : stops.missing(section)) {
                RestoreMarker.add(control, "repeat", lost.text());
            }
        }
        JdbcStatements.execute(database, "COMMIT");
        return whole;
    }

    private Map<String, List<AccessFileLine>> sections() {
        Map<String, List<AccessFileLine>> sections = new HashMap<>();
        List<AccessFileLine> section = new ArrayList<>();
        for (AccessFileLine line : lines) {
            if (line.kind().equals(ORGANISATION)) {
                section = new ArrayList<>();
                sections.put(line.value(0), section);
            }
            section.add(line);
        }
        return sections;
    }
}
