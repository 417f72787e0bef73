package com.jitrace.app.goods.movement.step;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.outcome.MovementRefusal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Adds the lot and the days of a scanned label to a release. */
public final class LabelLotDateReader {

    private LabelLotDateReader() {}

    /** @param faults gets what is misprinted, or contradicts the stated lot and days */
    public static MovementAction.Release of(
            MovementAction.Release stated, ScannedLabelText label, Consumer<MovementRefusal> faults) {
        MovementAction.Release printed = MovementAction.Release.of(
                label.lot(),
                new LotDates(day(label.made(), faults), day(label.expires(), faults), day(label.bestBefore(), faults)));
        stated.lot()
                .filter(lot -> printed.lot().isPresent()
                        && !LotRepository.tidy(lot).equalsIgnoreCase(LotRepository.tidy(label.lot())))
                .ifPresent(lot -> faults.accept(
                        new MovementRefusal("", "capture.label-other-lot").withArguments(label.lot(), lot)));
        Optional<String> lot = stated.lot().or(printed::lot);
        contradiction(lot.orElse(""), printed.days(), stated.days()).ifPresent(faults);
        return new MovementAction.Release(lot, stated.days().or(printed.days()));
    }

    /** The day of production may differ, because a lot can be made over several days. */
    public static Optional<MovementRefusal> contradiction(String lot, LotDates known, LotDates stated) {
        return Stream.<Function<LotDates, Optional<LocalDate>>>of(LotDates::expires, LotDates::bestBefore)
                .filter(day -> !day.apply(known.or(stated)).equals(day.apply(stated.or(known))))
                .findFirst()
                .map(day -> new MovementRefusal("", "capture.other-day")
                        .withArguments(lot, LotDates.text(day.apply(known)), LotDates.text(day.apply(stated))));
    }

    private static Optional<LocalDate> day(String printed, Consumer<MovementRefusal> faults) {
        try {
            return printed.isEmpty() ? Optional.empty() : Optional.of(LocalDate.parse(printed));
        } catch (DateTimeParseException misprinted) {
            faults.accept(new MovementRefusal("", "lots.day-bad").withArguments(printed));
            return Optional.empty();
        }
    }
}
