package com.jitrace.app.exchange.epcis.subscription;

import com.jitrace.app.exchange.epcis.work.EpcisTaskSchedule;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.readmodel.EntryFeedQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code epcis_subscription} in the open database. */
@Dependent
class EpcisSubscriptionRepository implements EpcisTaskSchedule {
    /** A stream has work when there are new events, or when the read model has records that are no events yet. */
    private static final Sql HAS_WORK = Sql.of(
            "(NOT s.streams OR s.last_event < (SELECT last_event FROM epcis_counter) OR (SELECT last_leaf FROM epcis_counter) < ?)",
            EntryFeedQueries.lastLeaf());

    record Due(String id, String name, JsonObject query, JsonObject definition, String keyLine, long cursor, long at) {}

    private final Session session;

    @Inject
    EpcisSubscriptionRepository(Session session) {
        this.session = session;
    }

    @Override
    public long nextDueAt() {
        return Sql.of(
                        "SELECT COALESCE(MIN(s.due_at), ?) FROM epcis_subscription s WHERE ?",
                        ScheduledTask.NEVER,
                        HAS_WORK)
                .number(session);
    }

    List<Due> due(long now) {
        return Sql.of(
                        "SELECT s.id, q.name, q.definition AS query_definition, s.definition, s.key_line, s.last_event, s.due_at FROM epcis_subscription s JOIN epcis_query q ON q.name = s.query_name WHERE s.due_at <= ? AND ?",
                        now,
                        HAS_WORK)
                .list(
                        session,
                        row -> new Due(
                                row.getString("id"),
                                row.getString("name"),
                                JsonFactory.read(row.getString("query_definition")),
                                JsonFactory.read(row.getString("definition")),
                                row.getString("key_line"),
                                row.getLong("last_event"),
                                row.getLong("due_at")));
    }

    /** False when another web node has served it meanwhile. */
    boolean lockIfUnchanged(Due due) {
        return !Sql.of(
                        "SELECT id FROM epcis_subscription WHERE id = ? AND last_event = ? AND due_at = ? FOR UPDATE",
                        due.id(),
                        due.cursor(),
                        due.at())
                .texts(session)
                .isEmpty();
    }

    void setProgress(String id, long lastEvent, long dueAt) {
        Sql.of("UPDATE epcis_subscription SET last_event = ?, due_at = ? WHERE id = ?", lastEvent, dueAt, id)
                .execute(session);
    }

    byte[] wrappedKey(String id) {
        return Sql.of("SELECT wrapped_key FROM epcis_subscription WHERE id = ?", id)
                .list(session, row -> row.getBytes("wrapped_key"))
                .getFirst();
    }

    void delete(String id) {
        Sql.of("DELETE FROM epcis_subscription WHERE id = ?", id).execute(session);
    }

    long count() {
        return Sql.of("SELECT COUNT(*) FROM epcis_subscription").number(session);
    }

    List<JsonObject> definitionsOf(String query) {
        return Sql.of("SELECT definition FROM epcis_subscription WHERE query_name = ? ORDER BY id", query)
                .list(session, row -> JsonFactory.read(row.getString("definition")));
    }

    void insert(
            SubscriptionEndpoints.Endpoint endpoint,
            String keyLine,
            String query,
            JsonObject definition,
            long lastEvent,
            long dueAt) {
        Sql.of(
                        "INSERT INTO epcis_subscription (id, key_line, query_name, definition, wrapped_key, streams, last_event, due_at) VALUES (?)",
                        List.of(
                                endpoint.id(),
                                keyLine,
                                query,
                                definition.toString(),
                                endpoint.wrappedToken(),
                                definition.getBoolean("stream", false),
                                lastEvent,
                                dueAt))
                .execute(session);
    }
}
