package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.SqlDump;
import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.placement.OrganisationPlacement;
import com.jitrace.launcher.placement.PlacementTable;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the {@link AccessFile}. It reads an organisation's database again only after that was used, so idle ones cost nothing. For one thread. */
public final class AccessFileWriter {
    /** A use stays in {@code organisation_activity} for longer than this. */
    private static final Duration USES_KNOWN_FOR = Duration.ofMinutes(2);

    private final Duration history;
    private final Map<String, String> sections = new HashMap<>();

    /** The organisations whose section could not be renewed, with the time up to which it is right. */
    private final Map<String, Instant> outdated = new HashMap<>();

    private Instant lastRound = Instant.EPOCH;

    /** @param history the age of the oldest backup that the file must bring up to date */
    public AccessFileWriter(Duration history) {
        this.history = history;
    }

    /** Throws, and leaves the last file, if an organisation's database has not answered since the start. */
    public Path write(Path folder, RecoveryPublicKey key, DatabaseServerList servers, Instant now)
            throws IOException, SQLException {
        Connection control = servers.connection(External.FIRST);
        List<OrganisationPlacement> organisations = new PlacementTable(servers).all();
        renewSections(servers, organisations, now);
        Instant stopsKnownUntil =
                outdated.values().stream().min(Comparator.naturalOrder()).orElse(now);
        Path file = folder.resolve(AccessFile.name(control) + AccessFile.ENCRYPTED);
        try (EncryptedFile encrypted = EncryptedFile.create(file, key)) {
            Writer out = new OutputStreamWriter(encrypted.content(), StandardCharsets.UTF_8);
            out.write(AccessFile.FORMAT + " 2 " + now + " " + stopsKnownUntil + "\n");
            out.write(text(SignInRights.read(control)));
            for (OrganisationPlacement organisation : organisations) {
                out.write(sections.getOrDefault(organisation.id(), ""));
            }
            out.flush();
            encrypted.finish();
        }
        return file;
    }

    private void renewSections(DatabaseServerList servers, List<OrganisationPlacement> organisations, Instant now)
            throws SQLException {
        Connection control = servers.connection(External.FIRST);
        boolean all = Duration.between(lastRound, now).abs().compareTo(USES_KNOWN_FOR) > 0;
        Set<String> used = Set.copyOf(JdbcStatements.texts(
                control,
                "SELECT organisation_id FROM " + InstalledDatabaseState.CONTROL
                        + ".organisation_activity WHERE used_until > " + lastRound.toEpochMilli()));
        Set<Integer> failedServers = new HashSet<>();
        outdated.keySet()
                .retainAll(organisations.stream().map(OrganisationPlacement::id).collect(Collectors.toSet()));
        for (OrganisationPlacement organisation : organisations) {
            String id = organisation.id();
            if (all || used.contains(id) || outdated.containsKey(id) || !sections.containsKey(id)) {
                outdated.putIfAbsent(id, lastRound);
                if (!organisation.isPaused() && !failedServers.contains(organisation.server())) {
                    renewSection(servers, organisation, now, failedServers);
                }
                if (!sections.containsKey(id)) {
                    throw new SQLException("the database of " + organisation.label() + " cannot be read at present");
                }
            }
        }
        lastRound = now;
    }

    private void renewSection(
            DatabaseServerList servers, OrganisationPlacement organisation, Instant now, Set<Integer> failedServers)
            throws SQLException {
        try {
            sections.put(organisation.id(), text(read(servers, organisation, now.minus(history))));
            outdated.remove(organisation.id());
        } catch (SQLException | StartFailedException e) {
            // the accounts and the other servers' stops shall still be written
            if (organisation.server() == External.FIRST || !sections.containsKey(organisation.id())) {
                throw e;
            }
            failedServers.add(organisation.server());
        }
    }

    private static List<AccessFileLine> read(
            DatabaseServerList servers, OrganisationPlacement organisation, Instant since) throws SQLException {
        List<String> parties = JdbcStatements.texts(
                servers.connection(External.FIRST),
                "SELECT id FROM " + InstalledDatabaseState.CONTROL + ".party WHERE organisation_id = "
                        + SqlDump.quoted(organisation.id()) + " ORDER BY organisation_id <> tenant_id");
        Connection database = servers.connection(organisation.server());
        List<AccessFileLine> lines = new ArrayList<>();
        try {
            database.setCatalog(organisation.database());
            JdbcStatements.execute(database, "START TRANSACTION WITH CONSISTENT SNAPSHOT");
            lines.add(new AccessFileLine(
                    AccessFile.ORGANISATION,
                    List.of(
                            organisation.id(),
                            Long.toString(InstalledDatabaseState.heightOf(database, organisation.database())))));
            for (CarriedTable table : CarriedTable.values()) {
                lines.addAll(table.read(database, since));
            }
            if (!parties.isEmpty()) {
                lines.addAll(new ChainStops(database).read(parties, since));
            }
        } catch (SQLException e) {
            // a database that is being created or migrated has had no stop yet, and one that was deleted needs none
            if (!JdbcStatements.isMissingTable(e)) {
                throw e;
            }
        }
        JdbcStatements.execute(database, "COMMIT");
        return lines.size() > 1 ? lines : List.of();
    }

    private static String text(List<AccessFileLine> lines) {
        return lines.stream().map(line -> line.text() + "\n").collect(Collectors.joining());
    }
}
