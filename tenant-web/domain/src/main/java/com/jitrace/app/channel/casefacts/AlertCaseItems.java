package com.jitrace.app.channel.casefacts;

import com.jitrace.app.table.CsvLineWriter;
import com.jitrace.app.text.Texts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The items of a case, by shipment, pallet and case.
 *
 * @param cut whether the alert has more than {@link CaseFactReader#STRETCHES_MAX} stretches, of which only the first are here
 */
public record AlertCaseItems(List<CaseItemGroup> lines, boolean cut) {
    /** What one shipment brought of these items. */
    public record Shipped(CaseItemGroup.Shipment shipment, int items, long cases) {
        public String in(Texts text, String unit) {
            return text.sayCounting(unit, "case.shipment", shipment.in(text), items, cases);
        }
    }

    public AlertCaseItems {
        lines = List.copyOf(lines);
    }

    public int count() {
        return lines.stream().mapToInt(CaseItemGroup::count).sum();
    }

    public boolean hasUnits() {
        return lines.stream().anyMatch(CaseItemGroup::isPacked);
    }

    /** Oldest first. */
    public List<Shipped> shipments() {
        return lines.stream()
                .filter(line -> !line.shipment().equals(CaseItemGroup.Shipment.NONE))
                .collect(Collectors.groupingBy(CaseItemGroup::shipment, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(group -> new Shipped(
                        group.getKey(),
                        group.getValue().stream().mapToInt(CaseItemGroup::count).sum(),
                        group.getValue().stream()
                                .map(CaseItemGroup::caseNumber)
                                .filter(number -> !number.isEmpty())
                                .distinct()
                                .count()))
                .toList();
    }

    /** For people: items are counted from 1, and a byte order mark tells spreadsheets the encoding. */
    public String csv(Texts text) {
        StringBuilder csv = new StringBuilder("\uFEFF");
        csv.append(CsvLineWriter.of(Stream.of(
                        "batch",
                        "first",
                        "last",
                        "case",
                        "pallet",
                        "shipped",
                        "sender",
                        "places",
                        "holder",
                        "order",
                        "despatch")
                .map(column -> text.say("case.column." + column))
                .toList()));
        lines.forEach(line -> csv.append(CsvLineWriter.of(List.of(
                line.items().ref().value(),
                String.valueOf(line.items().first() + 1),
                String.valueOf(line.items().last() + 1),
                labelled(line.caseNumber()),
                labelled(line.palletNumber()),
                line.shipment().day(),
                line.shipment().sender(),
                line.placesIn(text),
                line.holder(),
                line.shipment().order(),
                line.shipment().despatch()))));
        return cut ? csv + CsvLineWriter.of(List.of(text.say("case.items-cut", count()))) : csv.toString();
    }

    /** As on the label; a spreadsheet would round the bare 18 digits. */
    private static String labelled(String number) {
        return number.matches("\\d{18}") ? "(00)" + number : number;
    }
}
