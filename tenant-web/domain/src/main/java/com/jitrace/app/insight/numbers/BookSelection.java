package com.jitrace.app.insight.numbers;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * What is read from the book of stock and sales, and how it is summed up.
 *
 * @param ownParties the reader's ids on the chain; of other brands' goods it reads only what these hold or have sold
 * @param place an ISO 3166 country or region, or ""
 * @param parties the only ones that count, or empty for all
 */
public record BookSelection(
        List<PartyId> ownParties,
        BookPeriod period,
        BookGrouping by,
        Goods goods,
        String place,
        Optional<Set<PartyId>> parties) {
    /**
     * @param product its id, or "" for all
     * @param batches of that product, if it is another brand's
     */
    public record Goods(ProductId product, List<String> batches) {
        public static final Goods ALL = new Goods(ProductId.NONE, List.of());
    }

    /** All goods of the brand with this party id. */
    public static BookSelection ofBrand(PartyId party, BookPeriod period, BookGrouping by) {
        return new BookSelection(List.of(party), period, by, Goods.ALL, "", Optional.empty());
    }

    public BookSelection onlyOf(Set<PartyId> someParties) {
        return new BookSelection(ownParties, period, by, goods, place, Optional.of(Set.copyOf(someParties)));
    }

    boolean needsPlaces() {
        return by.isPlace() || !place.isEmpty();
    }

    boolean needsParties() {
        return by == BookGrouping.PARTY || parties.isPresent();
    }

    boolean includesPlace(String area) {
        return area.startsWith(place) && (place.length() <= 2 || area.equals(place));
    }

    /** The name of the row for an area as the chain or a check has it. */
    String nameOfPlace(String area) {
        String known = AreaHierarchy.fromChain(area);
        return by == BookGrouping.COUNTRY && !known.isEmpty() ? known.substring(0, 2) : known;
    }

    /** Turns the names that the database gives into those of rows: it numbers days and months from 1. */
    UnaryOperator<String> naming() {
        if (by.isTime()) {
            List<LocalDate> starts = period.starts(by);
            return number -> {
                LocalDate day = starts.get(Integer.parseInt(number) - 1);
                return by == BookGrouping.DAY
                        ? day.toString()
                        : YearMonth.from(day).toString();
            };
        }
        return by.isPlace() ? this::nameOfPlace : UnaryOperator.identity();
    }

    /** Returns the first day of each of its days or months, counted since 1970. */
    List<Long> startDays() {
        return period().starts(by()).stream().map(LocalDate::toEpochDay).toList();
    }
}
