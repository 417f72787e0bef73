package com.jitrace.app.goods.label;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.label.Gs1Data;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** @param name "" for no lot */
public record PrintedLot(String name, Optional<LocalDate> expires, Optional<LocalDate> bestBefore) {
    public static final PrintedLot NONE = new PrintedLot("", Optional.empty(), Optional.empty());

    public static PrintedLot of(ProductionLot lot) {
        return new PrintedLot(
                LotRepository.tidy(lot.label()),
                lot.days().expires(),
                lot.days().bestBefore());
    }

    /** The day that a label shows: the expiry, or else the best-before day. */
    public Optional<LocalDate> day() {
        return expires.or(() -> bestBefore);
    }

    Optional<Gs1Data.Element> dayElement() {
        return day().map(day -> Gs1Data.Element.of(expires.isPresent() ? "17" : "15", day));
    }

    /** The day, and the name if GS1's symbols can hold it. */
    public List<Gs1Data.Element> elements() {
        return Stream.concat(
                        dayElement().stream(),
                        Stream.of(name).filter(Gs1Data::canHold).map(lot -> new Gs1Data.Element("10", lot)))
                .toList();
    }
}
