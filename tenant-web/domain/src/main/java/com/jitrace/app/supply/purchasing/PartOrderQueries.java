package com.jitrace.app.supply.purchasing;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.receiving.PartOrderDeliveryRepository;
import com.jitrace.app.supply.receiving.PartOrderDeliveryRepository.Delivered;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Lists the orders of parts in the open database with their deliveries, in the order of {@link PartOrder.State}. */
@Dependent
class PartOrderQueries {
    private static final String ROWS = """
        SELECT o.id, o.party_id, o.product_id, o.number, ? AS partner, d.name AS part, o.pieces, o.due_day, o.promised_day, o.cancelled_at
        FROM part_order o JOIN product d ON d.id = o.product_id JOIN partner s ON s.party_id = o.party_id
        WHERE ? ORDER BY CASE WHEN o.filled THEN 3 WHEN o.cancelled_at > 0 THEN 4 WHEN o.due_day < ? THEN 0 WHEN o.promised_day > 0 THEN 2 ELSE 1 END,
                 o.due_day DESC, o.id LIMIT ? OFFSET ?""";

    private record Row(
            long id,
            PartyId partyId,
            ProductId productId,
            String number,
            String partner,
            String part,
            int pieces,
            int dueDay,
            long promisedDay,
            long cancelledAt) {}

    private final Session session;
    private final PartOrderDeliveryRepository partOrderDeliveryRepository;

    @Inject
    PartOrderQueries(Session session, PartOrderDeliveryRepository partOrderDeliveryRepository) {
        this.session = session;
        this.partOrderDeliveryRepository = partOrderDeliveryRepository;
    }

    List<PartOrder> placed(LocalDate today, int offset) {
        return list(Sql.of("s.name"), Sql.of("TRUE"), today, offset, PartOrder.ROWS_MAX);
    }

    List<PartOrder> late(LocalDate today) {
        return list(
                Sql.of("s.name"),
                Sql.of("o.filled = 0 AND o.due_day < ?", today.toEpochDay()),
                today,
                0,
                PartOrder.ROWS_MAX);
    }

    List<PartOrder> received(String name, PartyId party, LocalDate today, int rowsMax) {
        return list(Sql.of("?", name), Sql.of("o.party_id = ?", party), today, 0, rowsMax);
    }

    Optional<PartOrder> find(PartOrder.Key key, LocalDate today) {
        return list(
                        Sql.of("s.name"),
                        Sql.of("o.id IN (SELECT id FROM part_order WHERE ?)", condition(key)),
                        today,
                        0,
                        1)
                .stream()
                .findFirst();
    }

    private Sql condition(PartOrder.Key key) {
        return Sql.of("party_id = ? AND product_id = ? AND number = ?", key.party(), key.product(), key.number());
    }

    private List<PartOrder> list(Sql partnerName, Sql wanted, LocalDate today, int offset, int rowsMax) {
        List<Row> rows = Sql.of(ROWS, partnerName, wanted, today.toEpochDay(), rowsMax, offset)
                .list(session, Row.class);
        Map<Long, Delivered> delivered =
                partOrderDeliveryRepository.delivered(rows.stream().map(Row::id).toList()).stream()
                        .collect(Collectors.toMap(Delivered::orderId, one -> one));
        return rows.stream()
                .map(row -> order(row, delivered.getOrDefault(row.id(), new Delivered(row.id(), 0, 0)), today))
                .toList();
    }

    private static PartOrder order(Row row, Delivered delivered, LocalDate today) {
        LocalDate due = LocalDate.ofEpochDay(row.dueDay());
        Optional<LocalDate> promised =
                Optional.of(row.promisedDay()).filter(day -> day > 0).map(LocalDate::ofEpochDay);
        PartOrder.State state = promised.isPresent() ? PartOrder.State.CONFIRMED : PartOrder.State.ORDERED;
        if (delivered.pieces() >= row.pieces()) {
            state = PartOrder.State.DELIVERED;
        } else if (row.cancelledAt() > 0) {
            state = PartOrder.State.CANCELLED;
        } else if (due.isBefore(today)) {
            state = PartOrder.State.LATE;
        }
        return new PartOrder(
                new PartOrder.Key(row.partyId(), row.productId(), row.number()),
                row.partner(),
                row.part(),
                row.pieces(),
                due,
                promised,
                delivered.pieces(),
                delivered.inTime(),
                state);
    }
}
