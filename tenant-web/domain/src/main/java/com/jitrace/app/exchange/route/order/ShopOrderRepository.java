package com.jitrace.app.exchange.route.order;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;
import org.hibernate.query.SelectionQuery;

/** The shop orders in the open database. Changes are made with the order's route locked. */
interface ShopOrderRepository {
    Session session();

    @HQL("from ShopOrderEntity where id = :id")
    SelectionQuery<ShopOrderEntity> withId(String id);

    default Optional<ShopOrderEntity> find(String id) {
        return withId(Sql.ascii(id)).uniqueResultOptional();
    }

    default Optional<ShopOrderEntity> lock(String id) {
        return RowLocks.lock(session(), ShopOrderEntity.class, id);
    }

    default void add(ShopOrderEntity order) {
        session().persist(order);
    }

    default ListRows<String> pageIds(boolean open, ListQuery query) {
        Sql wanted = Sql.of(open ? "state = 'OPEN'" : "state <> 'OPEN' AND products <> '[]'")
                .andIf(!query.text().isEmpty(), "number LIKE ?", Sql.containing(query.text()));
        return new SqlList(
                        "id",
                        Sql.of("shop_order WHERE ?", wanted),
                        open ? "created_at, id" : "created_at DESC, id DESC")
                .sortable("number", "number")
                .sortable("state", "state")
                .keys(session(), query);
    }

    @HQL("from ShopOrderEntity where id in :ids")
    List<ShopOrderEntity> withIds(List<String> ids);

    default List<ShopOrder> findInOrder(List<String> ids) {
        return withIds(ids).stream()
                .map(ShopOrderEntity::snapshot)
                .sorted(Comparator.comparingInt(order -> ids.indexOf(order.id())))
                .toList();
    }

    @HQL("select count(*) from ShopOrderEntity where state = 'OPEN'")
    long countOpen();

    /** Packed orders whose links the shop does not have yet, and whose pause is over. */
    @HQL(
            "from ShopOrderEntity where routeId = :route and state in ('PENDING', 'SOLD') and dueAt <= :now order by dueAt, createdAt limit :rowsMax")
    List<ShopOrderEntity> dueForLinks(String route, Instant now, int rowsMax);

    /** When the next of them is due. */
    @HQL(
            "select dueAt from ShopOrderEntity where routeId = :route and state in ('PENDING', 'SOLD') order by dueAt limit 1")
    Optional<Instant> nextDueAt(String route);
}
