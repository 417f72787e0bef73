package com.jitrace.app.channel.casefacts;

import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.Texts;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Neighbouring items of a case about which the same is known.
 *
 * @param caseNumber SSCC or id of the unit that contained them when they were shipped, or that contains them now; or ""
 * @param palletNumber the same for the unit around it
 * @param shipment by which they came to their holder
 * @param places where they were checked, or where a partner scanned them
 * @param holder the name of who has them by the record, if that is not the alert's partner; or ""
 */
public record CaseItemGroup(
        ItemNumberRange items,
        String caseNumber,
        String palletNumber,
        Shipment shipment,
        List<CheckPlace> places,
        String holder) {
    /**
     * @param at milliseconds since 1970
     * @param order its number, or ""
     * @param despatch its number, or ""
     */
    public record Shipment(long at, String sender, String order, String despatch) {
        public static final Shipment NONE = new Shipment(0, "", "", "");

        /** The day in UTC, or "". */
        public String day() {
            return at == 0
                    ? ""
                    : LocalDate.ofInstant(Instant.ofEpochMilli(at), ZoneOffset.UTC)
                            .toString();
        }

        public String in(Texts text) {
            return Stream.of(
                            sender.isEmpty() ? day() : text.say("case.shipped", day(), sender),
                            order.isEmpty() ? "" : text.say("case.order", order),
                            despatch.isEmpty() || despatch.equals(order) ? "" : text.say("case.despatch", despatch))
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(" · "));
        }
    }

    public CaseItemGroup {
        places = List.copyOf(places);
    }

    /** The sender may be another dealer. */
    public CaseItemGroup withoutSender() {
        return new CaseItemGroup(
                items,
                caseNumber,
                palletNumber,
                new Shipment(shipment.at(), "", shipment.order(), shipment.despatch()),
                places,
                holder);
    }

    public int count() {
        return items.count();
    }

    boolean isPacked() {
        return !caseNumber.isEmpty() || !palletNumber.isEmpty();
    }

    public String placesIn(Texts text) {
        return places.stream()
                .map(place -> place.in(text))
                .collect(Collectors.joining(text.say("alert.place-separator")));
    }

    CaseItemGroup withItems(ItemNumberRange others) {
        return new CaseItemGroup(others, caseNumber, palletNumber, shipment, places, holder);
    }
}
