package com.jitrace.app.goods.movement.step;

import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.lot.LotDays;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.outcome.Refusal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Adds the lot and the days of a scanned label to a release. */
public final class LabelledRelease {

    private LabelledRelease() {}

    /** @param faults gets what is misprinted, or contradicts the stated lot and days */
    public static Action.Release of(Action.Release stated, LabelText label, Consumer<Refusal> faults) {
        Action.Release printed = Action.Release.of(
                label.lot(),
                new LotDays(day(label.made(), faults), day(label.expires(), faults), day(label.bestBefore(), faults)));
        stated.lot()
                .filter(lot -> printed.lot().isPresent()
                        && !LotRepository.tidy(lot).equalsIgnoreCase(LotRepository.tidy(label.lot())))
                .ifPresent(lot ->
                        faults.accept(new Refusal("", "capture.label-other-lot").withArguments(label.lot(), lot)));
        Optional<String> lot = stated.lot().or(printed::lot);
        contradiction(lot.orElse(""), printed.days(), stated.days()).ifPresent(faults);
        return new Action.Release(lot, stated.days().or(printed.days()));
    }

    /** The day of production may differ, because a lot can be made over several days. */
    public static Optional<Refusal> contradiction(String lot, LotDays known, LotDays stated) {
        return Stream.<Function<LotDays, Optional<LocalDate>>>of(LotDays::expires, LotDays::bestBefore)
                .filter(day -> !day.apply(known.or(stated)).equals(day.apply(stated.or(known))))
                .findFirst()
                .map(day -> new Refusal("", "capture.other-day")
                        .withArguments(lot, LotDays.text(day.apply(known)), LotDays.text(day.apply(stated))));
    }

    private static Optional<LocalDate> day(String printed, Consumer<Refusal> faults) {
        try {
            return printed.isEmpty() ? Optional.empty() : Optional.of(LocalDate.parse(printed));
        } catch (DateTimeParseException misprinted) {
            faults.accept(new Refusal("", "lots.day-bad").withArguments(printed));
            return Optional.empty();
        }
    }
}
