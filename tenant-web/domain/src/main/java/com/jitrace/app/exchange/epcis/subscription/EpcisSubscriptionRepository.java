package com.jitrace.app.exchange.epcis.subscription;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code epcis_subscription} in the open database. */
@Dependent
class EpcisSubscriptionRepository {
    record Due(String id, String name, JsonObject query, JsonObject definition, long cursor, long at) {}

    private final Session session;

    @Inject
    EpcisSubscriptionRepository(Session session) {
        this.session = session;
    }

    List<Due> due(long now) {
        return Sql.of(
                        "SELECT s.id, q.name, q.definition, s.definition, s.last_event, s.due_at FROM epcis_subscription s JOIN epcis_query q ON q.name = s.query_name WHERE s.due_at <= ? AND "
                                + ServingSubscriptions.HAS_WORK,
                        now)
                .list(
                        session,
                        row -> new Due(
                                row.getString(1),
                                row.getString(2),
                                JsonFactory.read(row.getString(3)),
                                JsonFactory.read(row.getString(4)),
                                row.getLong(5),
                                row.getLong(6)));
    }

    boolean lockIfUnchanged(Due due) {
        return Sql.of(
                        "SELECT id FROM epcis_subscription WHERE id = ? AND last_event = ? AND due_at = ? FOR UPDATE",
                        due.id(),
                        due.cursor(),
                        due.at())
                .texts(session)
                .isEmpty();
    }

    void advance(boolean served, long cursor, long dueCursor, long next, long now, Duration pause, String dueId) {
        Sql.of(
                        "UPDATE epcis_subscription SET last_event = ?, due_at = ? WHERE id = ?",
                        served ? cursor : dueCursor,
                        served ? next : now + pause.toMillis(),
                        dueId)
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
}
