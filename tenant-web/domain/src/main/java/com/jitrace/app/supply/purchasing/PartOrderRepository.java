package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.receiving.OrderBookingRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code part_order} in the open database. */
@Dependent
class PartOrderRepository {
    private static final String ROWS = """
        SELECT o.party_id, o.product_id, o.number, ? AS partner, d.name AS part, o.pieces, o.due_day, o.promised_day, o.cancelled_at,
               (SELECT COUNT(*) FROM receiving_part p WHERE p.order_id = o.id AND ?) AS delivered,
               (SELECT COUNT(*) FROM receiving_part p WHERE p.order_id = o.id AND ? AND p.changed_at DIV 86400000 <= o.due_day) AS in_time
        FROM part_order o JOIN product d ON d.id = o.product_id JOIN partner s ON s.party_id = o.party_id
        WHERE ? ORDER BY o.filled OR o.cancelled_at > 0, o.due_day DESC, o.id LIMIT ?""";

    private final Session session;

    @Inject
    PartOrderRepository(Session session) {
        this.session = session;
    }

    private static Sql condition(PartOrder.Key key) {
        return Sql.of(
                "party_id = ? AND product_id = ? AND number = ?",
                Sql.ascii(key.party()),
                Sql.ascii(key.product()),
                key.number());
    }

    private List<PartOrder> list(Sql partnerName, Sql wanted, LocalDate today) {
        return Sql.of(
                        ROWS,
                        partnerName,
                        OrderBookingRepository.IS_IN,
                        OrderBookingRepository.IS_IN,
                        wanted,
                        PartOrder.ROWS_MAX)
                .list(session, row -> read(row, today))
                .stream()
                .sorted(Comparator.comparing(PartOrder::state))
                .toList();
    }

    void insert(PartOrder.Key key, int pieces, LocalDate due, String accountId, long now) {
        Sql.of(
                        "INSERT INTO part_order (party_id, product_id, number, pieces, due_day, ordered_by, ordered_at) VALUES (?)",
                        List.of(key.party(), key.product(), key.number(), pieces, due.toEpochDay(), accountId, now))
                .execute(session);
    }

    List<String> orderedBy(PartOrder.Key key) {
        return Sql.of("SELECT ordered_by FROM part_order WHERE ?", condition(key))
                .texts(session);
    }

    List<PartOrder> placed(LocalDate today) {
        return list(Sql.of("s.name"), Sql.of("TRUE"), today);
    }

    List<PartOrder> late(LocalDate today) {
        return list(Sql.of("s.name"), Sql.of("o.filled = 0 AND o.due_day < ?", today.toEpochDay()), today);
    }

    List<PartOrder> received(String name, String party, LocalDate today) {
        return list(Sql.of("?", name), Sql.of("o.party_id = ?", party), today);
    }

    Optional<PartOrder> find(PartOrder.Key key, LocalDate today) {
        return list(Sql.of("s.name"), Sql.of("o.id IN (SELECT id FROM part_order WHERE ?)", condition(key)), today)
                .stream()
                .findFirst();
    }

    private static PartOrder read(ResultSet row, LocalDate today) throws SQLException {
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

    void cancel(PartOrder.Key key, long now) {
        Sql.of("UPDATE part_order SET cancelled_at = ? WHERE ?", now, condition(key))
                .execute(session);
    }

    void promise(PartOrder.Key key, LocalDate day) {
        Sql.of("UPDATE part_order SET promised_day = ? WHERE ?", day.toEpochDay(), condition(key))
                .execute(session);
    }
}
