package com.jitrace.app.exchange.route.order;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.RouteDocument;
import com.jitrace.app.exchange.route.RouteFault;
import com.jitrace.app.exchange.route.RouteJson;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.spi.connector.TradeDocument;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The shop orders in the open database. Changes are made with the order's route locked. */
@Dependent
class ShopOrderRepository {

    private final Session session;

    @Inject
    ShopOrderRepository(Session session) {
        this.session = session;
    }

    Optional<ShopOrder> find(String id) {
        return where(Sql.of("id = ?", Sql.ascii(id))).stream().findFirst();
    }

    private List<ShopOrder> where(Sql conditionAndOrder) {
        return Sql.of("SELECT * FROM shop_order WHERE ?", conditionAndOrder).list(session, ShopOrderRepository::read);
    }

    void write(
            IntegrationRoute route,
            RouteDocument document,
            TradeDocument.Order order,
            List<ShopOrder.OrderedProduct> products,
            long now) {
        ShopOrder.State state =
                order.cancelled() || products.isEmpty() ? ShopOrder.State.CANCELLED : ShopOrder.State.OPEN;
        Sql.of(
                        "INSERT INTO shop_order (id, route_id, shop_id, number, region, products, state, created_at, links, submissions, faults)"
                                + " VALUES (?, '[]', '[]', '[]') ON DUPLICATE KEY UPDATE region = VALUES(region), products = VALUES(products), state = VALUES(state)",
                        List.of(
                                document.id(),
                                route.id(),
                                order.id(),
                                document.name(),
                                order.destination().province(),
                                RouteJson.write(products),
                                state.name(),
                                now))
                .execute(session);
    }

    void packed(String id, String region, List<String> links, List<Long> submissions) {
        Sql.of(
                        "UPDATE shop_order SET state = 'PENDING', region = ?, links = ?, submissions = ?, faults = '[]' WHERE id = ?",
                        region,
                        RouteJson.write(links),
                        RouteJson.write(submissions),
                        id)
                .execute(session);
    }

    void change(String id, ShopOrder.State state, List<RouteFault> faults) {
        Sql.of("UPDATE shop_order SET state = ?, faults = ? WHERE id = ?", state.name(), RouteJson.write(faults), id)
                .execute(session);
    }

    void postpone(String id, long until) {
        Sql.of("UPDATE shop_order SET failures = failures + 1, due_at = ? WHERE id = ?", until, id)
                .execute(session);
    }

    private static ShopOrder read(ResultSet row) throws SQLException {
        return new ShopOrder(
                row.getString("id"),
                row.getString("route_id"),
                row.getString("shop_id"),
                row.getString("number"),
                row.getString("region"),
                RouteJson.list(row.getString("products"), ShopOrder.OrderedProduct[].class),
                ShopOrder.State.valueOf(row.getString("state")),
                RouteJson.list(row.getString("links"), String[].class),
                RouteJson.list(row.getString("submissions"), Long[].class),
                RouteJson.list(row.getString("faults"), RouteFault[].class),
                row.getInt("failures"),
                row.getLong("created_at"));
    }

    ListRows<String> pageIds(boolean open, ListQuery query) {
        SqlList list = new SqlList("id", Sql.of("shop_order WHERE ?", wanted(open, query.text())), order(open))
                .sortable("number", "number")
                .sortable("state", "state");
        return list.keys(session, query);
    }

    List<ShopOrder> findInOrder(List<String> ids) {
        return where(SqlList.inOrder("id", ids));
    }

    long countOpen() {
        return Sql.of("SELECT COUNT(*) FROM shop_order WHERE state = 'OPEN'").number(session);
    }

    private static Sql wanted(boolean open, String number) {
        return Sql.of(open ? "state = 'OPEN'" : "state <> 'OPEN' AND products <> '[]'")
                .andIf(!number.isEmpty(), "number LIKE ?", Sql.containing(number));
    }

    /** Packed orders whose links the shop does not have yet, and whose pause is over. */
    List<ShopOrder> dueForLinks(String routeId, long now, int rowsMax) {
        return where(
                Sql.of("? AND due_at <= ? ORDER BY due_at, created_at LIMIT ?", isUnlinked(routeId), now, rowsMax));
    }

    /** When the next of them is due; {@link Long#MAX_VALUE} for never. */
    long nextDueAt(String routeId) {
        return Sql.of("SELECT COALESCE(MIN(due_at), ?) FROM shop_order WHERE ?", Long.MAX_VALUE, isUnlinked(routeId))
                .number(session);
    }

    private static Sql isUnlinked(String routeId) {
        return Sql.of("route_id = ? AND state IN ('PENDING', 'SOLD')", routeId);
    }

    private static String order(boolean open) {
        return open ? "created_at, id" : "created_at DESC, id DESC";
    }
}
