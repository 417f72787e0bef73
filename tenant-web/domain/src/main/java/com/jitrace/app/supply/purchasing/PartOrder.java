package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.receiving.OrderBookingRepository;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/**
 * An order of parts, and how far it is delivered. Delivered is what a gate accepted and is not put aside.
 *
 * @param partner the name of the other side
 * @param promised the day that the supplier named
 * @param inTime pieces that were accepted by the end of the due day, UTC
 */
public record PartOrder(
        Key key,
        String partner,
        String part,
        int pieces,
        LocalDate due,
        Optional<LocalDate> promised,
        int delivered,
        int inTime,
        State state) {
    /** Most orders in one list; unfinished ones come first. */
    static final int ROWS_MAX = 1_000;

    private static final String ROWS = """
        SELECT o.party_id, o.product_id, o.number, ?, d.name, o.pieces, o.due_day, o.promised_day, o.cancelled_at,
               (SELECT COUNT(*) FROM receiving_part p WHERE p.order_id = o.id AND ?),
               (SELECT COUNT(*) FROM receiving_part p WHERE p.order_id = o.id AND ? AND p.changed_at DIV 86400000 <= o.due_day)
        FROM part_order o JOIN product d ON d.id = o.product_id JOIN partner s ON s.party_id = o.party_id
        WHERE ? ORDER BY o.filled OR o.cancelled_at > 0, o.due_day DESC, o.id LIMIT ?""";

    /** The supplier's party, the part number's id and the manufacturer's own number of the order. */
    public record Key(String party, String product, String number) {
        /** Reads {@link #written}; other texts give the key of no order. */
        public static Key read(String text) {
            String[] words = text.split("-", 3);
            return words.length == 3 ? new Key(words[0], words[1], words[2]) : new Key("", "", "");
        }

        public String written() {
            return party + "-" + product + "-" + number;
        }

        Sql condition() {
            return Sql.of(
                    "party_id = ? AND product_id = ? AND number = ?", Sql.ascii(party), Sql.ascii(product), number);
        }
    }

    public enum State {
        LATE,
        ORDERED,
        CONFIRMED,
        DELIVERED,
        CANCELLED
    }

    public boolean isOpen() {
        return state != State.DELIVERED && state != State.CANCELLED;
    }

    public boolean isPromised() {
        return promised.isPresent();
    }

    /** Whether the order is open and the supplier named a day after the due day. */
    public boolean isPromisedLate() {
        return isOpen() && promisedDay().isAfter(due);
    }

    /** The promised day, else the due day. */
    public LocalDate promisedDay() {
        return promised.orElse(due);
    }

    /** Pieces that are still to come. */
    public int missing() {
        return isOpen() ? pieces - delivered : 0;
    }

    static List<PartOrder> list(Session session, Sql partnerName, Sql wanted, LocalDate today) {
        return Sql.of(ROWS, partnerName, OrderBookingRepository.IS_IN, OrderBookingRepository.IS_IN, wanted, ROWS_MAX)
                .list(session, row -> read(row, today))
                .stream()
                .sorted(Comparator.comparing(PartOrder::state))
                .toList();
    }

    private static PartOrder read(ResultSet row, LocalDate today) throws SQLException {
        LocalDate due = LocalDate.ofEpochDay(row.getInt("due_day"));
        Optional<LocalDate> promised =
                Optional.of(row.getLong("promised_day")).filter(day -> day > 0).map(LocalDate::ofEpochDay);
        int delivered = row.getInt(10);
        State state = promised.isPresent() ? State.CONFIRMED : State.ORDERED;
        if (delivered >= row.getInt("pieces")) {
            state = State.DELIVERED;
        } else if (row.getLong("cancelled_at") > 0) {
            state = State.CANCELLED;
        } else if (due.isBefore(today)) {
            state = State.LATE;
        }
        return new PartOrder(
                new Key(row.getString(1), row.getString(2), row.getString(3)),
                row.getString(4),
                row.getString(5),
                row.getInt("pieces"),
                due,
                promised,
                delivered,
                row.getInt(11),
                state);
    }
}
