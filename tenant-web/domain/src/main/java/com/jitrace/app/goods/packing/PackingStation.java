package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One person's progress in packing by scans: items → the case's label → more cases → the pallet's label.
 *
 * @param items in the open case; nothing is recorded of them yet
 * @param days that the labels of those items carry
 * @param cases closed, and waiting on the open pallet
 * @param closed the last cases and pallets, newest first
 */
public record PackingStation(
        Setup setup, Awaited awaits, List<Code> items, LotDates days, List<UnitNumber> cases, List<UnitNumber> closed) {
    static final int ITEMS_PER_CASE_MAX = 500;
    static final int CASES_PER_PALLET_MAX = 500;

    private static final int CLOSED_SHOWN_MAX = 5;

    /**
     * @param casesPerPallet 0 for no pallets
     * @param numbered whether units get the brand's next numbers; otherwise their printed labels are scanned
     * @param lot its label, or ""
     */
    public record Setup(
            int itemsPerCase, int casesPerPallet, boolean numbered, String lot, Optional<PlaceInput> where) {
        public Setup {
            lot = LotRepository.tidy(lot);
        }
    }

    public enum Awaited {
        ITEM,
        CASE_LABEL,
        PALLET_LABEL
    }

    /** What to do next. */
    public String prompt(Texts texts) {
        if (awaits != Awaited.ITEM && setup.numbered()) {
            return texts.say("line.next.close");
        }
        return texts.say("line.next." + awaits, items.size() + 1, setup.itemsPerCase());
    }

    PackingStation withItems(List<Code> now) {
        return holding(now, cases, closed);
    }

    PackingStation withDays(LotDates now) {
        return new PackingStation(setup, awaits, items, now, cases, closed);
    }

    /** For the items of the open case that are not released yet. */
    MovementAction.Release release() {
        return MovementAction.Release.of(setup.lot(), days);
    }

    PackingStation withCases(List<UnitNumber> now) {
        return holding(items, now, closed);
    }

    /** Asks for the label of the open case or, without one, of the pallet. */
    PackingStation closing() {
        return new PackingStation(
                setup, items.isEmpty() ? Awaited.PALLET_LABEL : Awaited.CASE_LABEL, items, days, cases, closed);
    }

    /** After the awaited unit was recorded with this number. */
    PackingStation labelled(UnitNumber number) {
        boolean ontoPallet = awaits == Awaited.CASE_LABEL && setup.casesPerPallet() > 0;
        return holding(
                List.of(),
                ontoPallet ? Stream.concat(cases.stream(), Stream.of(number)).toList() : List.of(),
                Stream.concat(Stream.of(number), closed.stream())
                        .limit(CLOSED_SHOWN_MAX)
                        .toList());
    }

    private PackingStation holding(List<Code> newItems, List<UnitNumber> newCases, List<UnitNumber> newClosed) {
        PackingStation open = new PackingStation(
                setup, Awaited.ITEM, newItems, newItems.isEmpty() ? LotDates.NONE : days, newCases, newClosed);
        boolean full = newItems.size() == setup.itemsPerCase()
                || (!newCases.isEmpty() && newCases.size() == setup.casesPerPallet());
        return full ? open.closing() : open;
    }
}
