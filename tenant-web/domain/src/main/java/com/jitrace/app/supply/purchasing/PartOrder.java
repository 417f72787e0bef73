package com.jitrace.app.supply.purchasing;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import java.time.LocalDate;
import java.util.Optional;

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
    public static final int ROWS_MAX = 1_000;

    /** The supplier's party, the part number's id and the manufacturer's own number of the order. */
    public record Key(PartyId party, ProductId product, String number) {
        /** Reads {@link #written}; other texts give the key of no order. */
        public static Key read(String text) {
            String[] words = text.split("-", 3);
            return words.length == 3
                    ? new Key(new PartyId(words[0]), new ProductId(words[1]), words[2])
                    : new Key(PartyId.NONE, ProductId.NONE, "");
        }

        public String written() {
            return party + "-" + product + "-" + number;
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
}
