package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.receiving.PartOrderDeliveryRepository;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;
import org.hibernate.query.SelectionQuery;

/** The orders of parts in the open database. Lists are SQL, because they count the deliveries. They are in the order of {@link PartOrder.State}. */
interface PartOrderRepository {
    String ROWS = """
        SELECT o.party_id, o.product_id, o.number, ? AS partner, d.name AS part, o.pieces, o.due_day, o.promised_day, o.cancelled_at,
               (SELECT COUNT(*) FROM receiving_part p WHERE p.order_id = o.id AND ?) AS delivered,
               (SELECT COUNT(*) FROM receiving_part p WHERE p.order_id = o.id AND ? AND p.changed_at DIV 86400000 <= o.due_day) AS in_time
        FROM part_order o JOIN product d ON d.id = o.product_id JOIN partner s ON s.party_id = o.party_id
        WHERE ? ORDER BY CASE WHEN o.filled THEN 3 WHEN o.cancelled_at > 0 THEN 4 WHEN o.due_day < ? THEN 0 WHEN o.promised_day > 0 THEN 2 ELSE 1 END,
                 o.due_day DESC, o.id LIMIT ? OFFSET ?""";

    Session session();

    default void add(PartOrderEntity order) {
        session().persist(order);
    }

    /** For an order that exists. */
    default PartOrderEntity lock(PartOrder.Key key) {
        return RowLocks.lockAll(session(), PartOrderEntity.class, withKey(key.party(), key.product(), key.number()))
                .getFirst();
    }

    @HQL("from PartOrderEntity where partyId = :party and productId = :product and number = :number")
    SelectionQuery<PartOrderEntity> withKey(String party, String product, String number);

    private Sql condition(PartOrder.Key key) {
        return Sql.of(
                "party_id = ? AND product_id = ? AND number = ?",
                Sql.ascii(key.party()),
                Sql.ascii(key.product()),
                key.number());
    }

    private List<PartOrder> list(Sql partnerName, Sql wanted, LocalDate today, int offset, int rowsMax) {
        return Sql.of(
                        ROWS,
                        partnerName,
                        PartOrderDeliveryRepository.IS_IN,
                        PartOrderDeliveryRepository.IS_IN,
                        wanted,
                        today.toEpochDay(),
                        rowsMax,
                        offset)
                .list(session(), row -> read(row, today));
    }

    default List<PartOrder> placed(LocalDate today, int offset) {
        return list(Sql.of("s.name"), Sql.of("TRUE"), today, offset, PartOrder.ROWS_MAX);
    }

    default List<PartOrder> late(LocalDate today) {
        return list(
                Sql.of("s.name"),
                Sql.of("o.filled = 0 AND o.due_day < ?", today.toEpochDay()),
                today,
                0,
                PartOrder.ROWS_MAX);
    }

    default List<PartOrder> received(String name, String party, LocalDate today, int rowsMax) {
        return list(Sql.of("?", name), Sql.of("o.party_id = ?", party), today, 0, rowsMax);
    }

    default Optional<PartOrder> find(PartOrder.Key key, LocalDate today) {
        return list(
                        Sql.of("s.name"),
                        Sql.of("o.id IN (SELECT id FROM part_order WHERE ?)", condition(key)),
                        today,
                        0,
                        1)
                .stream()
                .findFirst();
    }

    private PartOrder read(ResultSet row, LocalDate today) throws SQLException {
        LocalDate due = LocalDate.ofEpochDay(row.getInt("due_day"));
        Optional<LocalDate> promised =
                Optional.of(row.getLong("promised_day")).filter(day -> day > 0).map(LocalDate::ofEpochDay);
        int delivered = row.getInt("delivered");
        PartOrder.State state = promised.isPresent() ? PartOrder.State.CONFIRMED : PartOrder.State.ORDERED;
        if (delivered >= row.getInt("pieces")) {
            state = PartOrder.State.DELIVERED;
        } else if (row.getLong("cancelled_at") > 0) {
            state = PartOrder.State.CANCELLED;
        } else if (due.isBefore(today)) {
            state = PartOrder.State.LATE;
        }
        return new PartOrder(
                new PartOrder.Key(row.getString("party_id"), row.getString("product_id"), row.getString("number")),
                row.getString("partner"),
                row.getString("part"),
                row.getInt("pieces"),
                due,
                promised,
                delivered,
                row.getInt("in_time"),
                state);
    }
}
