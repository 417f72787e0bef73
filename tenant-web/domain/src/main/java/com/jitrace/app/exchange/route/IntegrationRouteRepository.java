package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.persistence.RowLeases;
import com.jitrace.app.organisation.storage.StoredFileKind;
import com.jitrace.app.organisation.storage.StoredFileRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** The routes in the open database. */
@Dependent
public class IntegrationRouteRepository {

    private final Session session;
    private final WebNode webNode;
    private final HeartbeatWorker heartbeatWorker;
    private final StoredFileRepository storedFileRepository;

    @Inject
    IntegrationRouteRepository(
            Session session,
            WebNode webNode,
            HeartbeatWorker heartbeatWorker,
            StoredFileRepository storedFileRepository) {
        this.heartbeatWorker = heartbeatWorker;
        this.webNode = webNode;
        this.session = session;
        this.storedFileRepository = storedFileRepository;
    }

    List<IntegrationRoute> all() {
        return Sql.of("SELECT * FROM route ORDER BY name, id").list(session, IntegrationRouteRepository::read);
    }

    public Optional<IntegrationRoute> find(String id) {
        return Sql.of("SELECT * FROM route WHERE id = ?", Sql.ascii(id))
                .list(session, IntegrationRouteRepository::read)
                .stream()
                .findFirst();
    }

    /** Makes the transactions about one route's documents take turns; call it before any other statement. */
    public void lock(String id) {
        if (Sql.of("SELECT id FROM route WHERE id = ? FOR UPDATE", id)
                .texts(session)
                .isEmpty()) {
            throw new IntegrationRouteException("routes.gone");
        }
    }

    void save(String id, IntegrationRouteForm form, byte[] secrets, long now) {
        Sql.of(
                        "INSERT INTO route (id, name, connector, place, settings, wrapped_key, key_id, every_minutes, due_at, progress, faults)"
                                + " VALUES (?, '', '[]') ON DUPLICATE KEY UPDATE name = VALUES(name), settings = VALUES(settings), due_at = VALUES(due_at),"
                                + " wrapped_key = VALUES(wrapped_key), key_id = VALUES(key_id), every_minutes = VALUES(every_minutes)",
                        List.of(
                                id,
                                form.name(),
                                form.connector(),
                                form.place(),
                                IntegrationRouteJson.write(form.settings()),
                                secrets,
                                form.key(),
                                form.everyMinutes(),
                                now))
                .execute(session);
    }

    void setGrantor(String id, AccessGrantor grantor) {
        Sql.of(
                        "UPDATE route SET account_id = ?, generation = ?, key_line = ? WHERE id = ?",
                        grantor.accountId(),
                        grantor.generation(),
                        grantor.keyLine(),
                        id)
                .execute(session);
    }

    void pause(String id, boolean paused) {
        Sql.of("UPDATE route SET paused = ? WHERE id = ?", paused ? 1 : 0, id).execute(session);
    }

    void delete(String id) {
        Sql.of("DELETE FROM route WHERE id = ?", id).execute(session);
        for (String table : List.of("route_receipt", "route_file", "shop_order")) {
            Sql.of("DELETE FROM " + table + " WHERE route_id = ?", id).execute(session);
        }
        storedFileRepository.release(StoredFileKind.ROUTE_FILE, List.of(id));
    }

    long firstDueAt() {
        return Sql.of("SELECT COALESCE(MIN(?), ?) FROM route WHERE paused = 0", dueAt(), ScheduledTask.NEVER)
                .number(session);
    }

    private Sql dueAt() {
        return RowLeases.dueAt("GREATEST(due_at, lease_until)", heartbeatWorker.silentNodes());
    }

    /** Leases the route that has been due longest. */
    public Optional<IntegrationRoute> takeDue(long now) {
        return Sql.of(
                        "SELECT id FROM route WHERE paused = 0 AND ? <= ? ORDER BY due_at LIMIT 1 FOR UPDATE",
                        dueAt(),
                        now)
                .texts(session)
                .stream()
                .findFirst()
                .flatMap(id -> {
                    long until = WorkKind.ROUTES.leaseEnd(now);
                    Sql.of(
                                    "UPDATE route SET due_at = ?, lease_until = ?, lease_holder = ? WHERE id = ?",
                                    until,
                                    until,
                                    webNode.id(),
                                    id)
                            .execute(session);
                    return find(id);
                });
    }

    /** Gives the next outgoing file of each route at least this number. */
    public void skipFileNumbersTo(long number) {
        Sql.of("UPDATE route SET file_number_min = GREATEST(file_number_min, ?)", number)
                .execute(session);
    }

    public long fileNumberAfter(String id, long last) {
        return Math.max(
                last + 1,
                Sql.of("SELECT MAX(file_number_min) FROM route WHERE id = ?", id)
                        .number(session));
    }

    /** Fails if another web node has taken the route over. */
    public void keepProgress(IntegrationRoute leased, String progress) {
        if (Sql.of("SELECT id FROM route WHERE ? FOR UPDATE", isHeld(leased))
                .texts(session)
                .isEmpty()) {
            throw new IntegrationRouteException("routes.busy");
        }
        Sql.of("UPDATE route SET progress = ? WHERE id = ?", progress, leased.id())
                .execute(session);
    }

    /** A route that was woken during the run stays due. */
    public void giveBack(IntegrationRoute leased, long now, long nextAt, List<IntegrationRouteFault> faults) {
        Sql.of(
                        "UPDATE route SET due_at = IF(due_at = ?, ?, due_at), lease_until = 0, lease_holder = NULL, ran_at = ?, failures = ?, faults = ? WHERE ?",
                        leased.state().leaseUntil(),
                        nextAt,
                        now,
                        faults.isEmpty() ? 0 : leased.state().failures() + 1,
                        IntegrationRouteJson.write(faults),
                        isHeld(leased))
                .execute(session);
    }

    private static Sql isHeld(IntegrationRoute leased) {
        return Sql.of("id = ? AND lease_until = ?", leased.id(), leased.state().leaseUntil());
    }

    private static IntegrationRoute read(ResultSet row) throws SQLException {
        return new IntegrationRoute(
                row.getString("id"),
                row.getString("name"),
                row.getString("connector"),
                RouteTransportKind.valueOf(row.getString("place")),
                IntegrationRouteJson.texts(row.getString("settings")),
                row.getString("key_id"),
                new AccessGrantor(row.getString("account_id"), row.getInt("generation"), row.getString("key_line")),
                row.getInt("every_minutes"),
                new IntegrationRoute.RunState(
                        row.getBoolean("paused"),
                        row.getString("progress"),
                        row.getLong("ran_at"),
                        row.getLong("due_at"),
                        row.getLong("lease_until"),
                        row.getInt("failures"),
                        IntegrationRouteJson.list(row.getString("faults"), IntegrationRouteFault[].class)));
    }

    Optional<Map.Entry<String, byte[]>> settingsAndKey(String routeId) {
        return Sql.of("SELECT settings, wrapped_key FROM route WHERE id = ?", routeId)
                .list(session, row -> Map.entry(row.getString("settings"), row.getBytes("wrapped_key")))
                .stream()
                .findFirst();
    }

    void setDue(String routeId, long now) {
        Sql.of("UPDATE route SET due_at = ? WHERE id = ?", now, routeId).execute(session);
    }

    void replaceKey(String routeId, String oldKey, String newKey) {
        Sql.of("UPDATE route SET key_id = ? WHERE id = ? AND key_id = ?", newKey, routeId, oldKey)
                .execute(session);
    }
}
