package com.jitrace.app.exchange.epcis.subscription;

import com.jitrace.app.exchange.epcis.format.DocumentWriter;
import com.jitrace.app.exchange.epcis.format.Syntax;
import com.jitrace.app.exchange.epcis.history.FollowingRecords;
import com.jitrace.app.exchange.epcis.query.EventQuery;
import com.jitrace.app.exchange.epcis.query.NewEvents;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.hibernate.Session;

/** Queues the new results of the subscriptions that are due; message and cursor share one transaction. */
@ApplicationScoped
class ServingSubscriptions implements EpcisTask {
    private static final Duration PAUSE = Duration.ofMinutes(5);
    private static final String HAS_WORK = "(NOT s.streams OR s.last_event < (SELECT last_event FROM epcis_counter) OR "
            + FollowingRecords.IS_BEHIND + ")";

    private record Due(String id, String name, JsonObject query, JsonObject definition, long cursor, long at) {}

    private final UnitOfWork unitOfWork;
    private final NewEvents newEvents;
    private final SubscriptionEndpoints endpoints;

    @Inject
    ServingSubscriptions(UnitOfWork unitOfWork, NewEvents newEvents, SubscriptionEndpoints endpoints) {
        this.unitOfWork = unitOfWork;
        this.newEvents = newEvents;
        this.endpoints = endpoints;
    }

    @Override
    public Sql dueAt() {
        return Sql.of("SELECT MIN(s.due_at) FROM epcis_subscription s WHERE " + HAS_WORK);
    }

    @Override
    public Progress advance(OrganisationId organisation) {
        List<Due> all = unitOfWork.readDatabaseOf(
                organisation,
                session -> Sql.of(
                                "SELECT s.id, q.name, q.definition, s.definition, s.last_event, s.due_at FROM epcis_subscription s JOIN epcis_query q ON q.name = s.query_name WHERE s.due_at <= ? AND "
                                        + HAS_WORK,
                                unitOfWork.now())
                        .list(
                                session,
                                row -> new Due(
                                        row.getString(1),
                                        row.getString(2),
                                        JsonFactory.read(row.getString(3)),
                                        JsonFactory.read(row.getString(4)),
                                        row.getLong(5),
                                        row.getLong(6))));
        for (Due due : all) {
            NewEvents.Found found = newEvents.after(organisation, due.cursor(), EventQuery.parameters(due.query()));
            unitOfWork.inDatabaseOf(organisation, session -> serve(session, organisation, due, found));
        }
        return all.isEmpty() ? Progress.IDLE : Progress.ADVANCED;
    }

    /** False when another web node was faster. */
    private boolean serve(Session session, OrganisationId organisation, Due due, NewEvents.Found found) {
        if (Sql.of(
                        "SELECT id FROM epcis_subscription WHERE id = ? AND last_event = ? AND due_at = ? FOR UPDATE",
                        due.id(),
                        due.cursor(),
                        due.at())
                .texts(session)
                .isEmpty()) {
            return false;
        }
        long now = unitOfWork.now();
        long from = EventQuery.time(due.definition().getString("initialRecordTime"));
        boolean beginsLater = from > EventQuery.time(due.definition().getString("createdAt"));
        List<DocumentWriter.Dated> events = found.events().stream()
                .filter(one -> !beginsLater || one.recordTime() >= from)
                .toList();
        boolean silent =
                events.isEmpty() && !(found.complete() && due.definition().getBoolean("reportIfEmpty"));
        boolean served = silent
                || endpoints.send(
                        session,
                        organisation,
                        due.id(),
                        // with the time, because a restore gives the same cursors to other events
                        due.cursor() + "-" + found.cursor() + "-" + due.at() + "-" + now,
                        new DocumentWriter(Syntax.JSON, false, now).results(due.name(), due.id(), events));
        long next = found.complete() && due.definition().get("schedule") instanceof JsonObject schedule
                ? new QuerySchedule(schedule).next(now)
                : due.at();
        Sql.of(
                        "UPDATE epcis_subscription SET last_event = ?, due_at = ? WHERE id = ?",
                        served ? found.cursor() : due.cursor(),
                        served ? next : now + PAUSE.toMillis(),
                        due.id())
                .execute(session);
        return true;
    }
}
