package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.Session;

/** Reads and writes in the control database which server has each organisation. Only the command {@code jitrace move} changes a placement. */
@ApplicationScoped
class DatabasePlacements {
    private record Row(DatabasePlacement placement, boolean moving) {}

    private final Databases databases;
    private final DatabaseServers servers;
    private final Session session;

    @Inject
    DatabasePlacements(Databases databases, DatabaseServers servers, Session session) {
        this.databases = databases;
        this.servers = servers;
        this.session = session;
    }

    /** Throws like a database that does not answer while the organisation is being moved, or if this node does not know its server. */
    DatabasePlacement read(OrganisationId organisation) {
        Sql query = Sql.of(
                "SELECT server, moves, stage IN ('COPYING', 'COPIED') AS moving FROM placement WHERE organisation_id = ?",
                organisation.value());
        List<Row> rows = databases.readOnlyControl(() -> query.list(
                session,
                row -> new Row(
                        new DatabasePlacement(organisation.databaseName(), row.getInt("server"), row.getInt("moves")),
                        row.getBoolean("moving"))));
        if (rows.isEmpty()) {
            return DatabasePlacement.initial(organisation, DatabaseServers.FIRST);
        }
        DatabasePlacement placement = rows.getFirst().placement();
        if (rows.getFirst().moving()) {
            throw new NoConnectionException(
                            "organisation " + organisation + " is being moved to another database server")
                    .unchecked();
        } else if (!servers.logins().containsKey(placement.server())) {
            throw new NoConnectionException(DatabaseServers.missing(placement.server())).unchecked();
        }
        return placement;
    }

    void add(OrganisationId organisation, int server) {
        databases.bookkeeping(() -> {
            Sql.of("INSERT INTO placement (organisation_id, server) VALUES (?, ?)", organisation.value(), server)
                    .execute(session);
            return true;
        });
    }

    void remove(OrganisationId organisation) {
        databases.inControlTransaction(() -> {
            Sql.of("DELETE FROM organisation_activity WHERE organisation_id = ?", organisation.value())
                    .execute(session);
            Sql.of("DELETE FROM placement WHERE organisation_id = ?", organisation.value())
                    .execute(session);
            return true;
        });
    }

    /** The servers of the settings, the one with the fewest organisations first. */
    List<Integer> emptiestFirst() {
        if (servers.logins().size() == 1) {
            return List.of(DatabaseServers.FIRST);
        }
        Map<String, Long> counts = databases.readOnlyControl(() ->
                Sql.of("SELECT server, COUNT(*) FROM placement GROUP BY server").sums(session));
        return servers.logins().keySet().stream()
                .sorted(Comparator.<Integer>comparingLong(server -> counts.getOrDefault(server.toString(), 0L))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Records the servers of the settings. Throws {@link StartRefusedException} if one with organisations is not among them. */
    void registerServers() {
        Set<Integer> known = servers.logins().keySet();
        databases.inControlTransaction(() -> {
            int missing = (int) Sql.of("SELECT MIN(server) FROM placement WHERE server NOT IN (?)", known)
                    .number(session);
            if (missing != 0) {
                throw new StartRefusedException(DatabaseServers.missing(missing));
            }
            Sql.of("DELETE FROM database_server").execute(session);
            Sql.insert(
                    session,
                    "REPLACE INTO database_server (number)",
                    known.stream().map(List::of).toList(),
                    "");
            return true;
        });
    }
}
