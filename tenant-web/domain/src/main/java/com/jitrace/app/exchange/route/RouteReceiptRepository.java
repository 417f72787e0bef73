package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The receipts of routes in the open database. */
@Dependent
class RouteReceiptRepository {

    private static final int ROWS_MAX = 50;

    private final Session session;

    @Inject
    RouteReceiptRepository(Session session) {
        this.session = session;
    }

    Optional<RouteReceipt> find(String id) {
        return newest(Sql.of("id = ?", Sql.ascii(id))).stream().findFirst();
    }

    private List<RouteReceipt> newest(Sql condition) {
        return where(Sql.of("? ORDER BY changed_at DESC, id DESC LIMIT ?", condition, ROWS_MAX));
    }

    private List<RouteReceipt> where(Sql conditionAndOrder) {
        return Sql.of("SELECT * FROM route_receipt WHERE ?", conditionAndOrder)
                .list(session, RouteReceiptRepository::read);
    }

    void queue(String id) {
        Sql.of("UPDATE route_receipt SET state = 'QUEUED' WHERE id = ? AND state IN ('FAILED', 'SKIPPED')", id)
                .execute(session);
    }

    void write(RouteReceipt receipt) {
        RouteDocument document = receipt.document();
        RouteDocumentResult outcome = receipt.outcome();
        Sql.of(
                        "REPLACE INTO route_receipt (id, route_id, name, arrival, content, state, count, submissions, capture, faults, changed_at) VALUES (?)",
                        List.of(
                                document.id(),
                                receipt.routeId(),
                                document.name(),
                                document.arrival(),
                                document.content(),
                                outcome.state().name(),
                                outcome.count(),
                                IntegrationRouteJson.write(outcome.submissions()),
                                outcome.capture(),
                                IntegrationRouteJson.write(outcome.faults()),
                                receipt.changedAt()))
                .execute(session);
    }

    private static RouteReceipt read(ResultSet row) throws SQLException {
        return new RouteReceipt(
                row.getString("route_id"),
                new RouteDocument(
                        row.getString("id"), row.getString("name"), row.getString("arrival"), row.getString("content")),
                new RouteDocumentResult(
                        RouteDocumentResult.State.valueOf(row.getString("state")),
                        row.getInt("count"),
                        IntegrationRouteJson.list(row.getString("submissions"), Long[].class),
                        row.getString("capture"),
                        IntegrationRouteJson.list(row.getString("faults"), IntegrationRouteFault[].class)),
                row.getLong("changed_at"));
    }

    /** By route. Refused EPCIS events are tasks of their own. */
    Map<String, Long> countFailed(long since) {
        return Sql.of(
                        "SELECT route_id, COUNT(*) FROM route_receipt WHERE route_id IN (SELECT id FROM route) AND state = 'FAILED' AND capture = '' AND NOT dismissed AND changed_at > ? GROUP BY route_id",
                        since)
                .sums(session);
    }

    void dismissFailed(String route) {
        Sql.of("UPDATE route_receipt SET dismissed = TRUE WHERE route_id = ? AND state = 'FAILED'", route)
                .execute(session);
    }

    ListRows<String> pageIds(String routeId, ListQuery query, boolean failedOnly) {
        SqlList list = new SqlList(
                        "id",
                        Sql.of(
                                "route_receipt WHERE ?",
                                Sql.of(
                                                "route_id = ? AND ?",
                                                Sql.ascii(routeId),
                                                SqlList.containing(query.text(), "name"))
                                        .andIf(failedOnly, "state = 'FAILED'")),
                        "changed_at DESC, id DESC")
                .sortable("document", "name")
                .sortable("state", "state")
                .sortable("when", "changed_at");
        return list.keys(session, query);
    }

    List<RouteReceipt> findInOrder(List<String> ids) {
        return where(SqlList.inOrder("id", ids));
    }

    long countQueued(String routeId) {
        return Sql.of("SELECT COUNT(*) FROM route_receipt WHERE route_id = ? AND state = 'QUEUED'", routeId)
                .number(session);
    }

    List<RouteReceipt> inState(String routeId, RouteDocumentResult.State state) {
        return newest(Sql.of("route_id = ? AND state = ?", routeId, state.name()));
    }

    /** Some of each kind, so that many of one do not hide the others. */
    List<RouteReceipt> unsettled(String routeId) {
        return Stream.of("state IN ('QUEUED', 'PENDING')", "state = 'WAITING'", "state = 'FAILED' AND capture <> ''")
                .flatMap(condition -> newest(Sql.of("route_id = ? AND " + condition, routeId)).stream())
                .toList();
    }
}
