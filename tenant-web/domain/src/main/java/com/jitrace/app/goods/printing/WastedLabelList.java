package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The wasted labels that a report names; one that is named twice counts once.
 *
 * @param unknown the entries that name no label of the order
 */
record WastedLabelList(ItemSet items, List<String> unknown) {
    static final int ENTRIES_MAX = 10_000;
    private static final int FAULTS_MAX = 20;

    private static final Pattern ONLY_NUMBERS = Pattern.compile("[0-9 ,;、-]+");

    private static final Pattern THOUSANDS = Pattern.compile("(?<=(?<![0-9])[0-9]{1,3})[,.'’](?=[0-9]{3}(?![0-9]))");

    /** Reads "1,200-1,205" as one range. */
    static String withoutThousands(String line) {
        return THOUSANDS.matcher(line).replaceAll("");
    }

    /** A line has one scanned code, or numbers and ranges as labels count them. */
    static List<String> entries(List<String> lines) {
        return lines.stream()
                .map(line -> SpellingNormaliser.plain(line).replace('\t', ' ').strip())
                .flatMap(line -> ONLY_NUMBERS.matcher(line).matches()
                        ? Stream.of(line.replace(" -", "-").replace("- ", "-").split("[ ,;、]", -1))
                        : Stream.of(line))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    static WastedLabelList read(List<String> entries, PrintOrder order, Function<Code, OptionalInt> codes) {
        List<ItemNumberRange> named = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        entries.forEach(entry -> labels(entry, order, codes)
                .ifPresentOrElse(
                        items -> named.add(new ItemNumberRange(items.ref(), items.first(), items.last())),
                        () -> unknown.add(entry)));
        return new WastedLabelList(ItemSet.of(named).and(order.items()), unknown);
    }

    /** Empty unless they belong to the order. */
    static Optional<ItemNumberRange> labels(String entry, PrintOrder order, Function<Code, OptionalInt> codes) {
        IndexSpan ordered = order.span();
        return ItemNumberRange.read(order.ref() + " " + entry)
                .or(() -> ItemNumberRange.read(entry))
                .or(() -> ScannedLabelText.code(entry)
                        .map(codes)
                        .filter(OptionalInt::isPresent)
                        .map(index -> new ItemNumberRange(order.ref(), index.getAsInt(), index.getAsInt())))
                .filter(items -> items.ref().equals(order.ref())
                        && items.first() >= ordered.first()
                        && items.last() <= ordered.last());
    }

    /** Each label of the order must be either good or wasted. */
    List<FieldFault> faults(PrintOrder order, int printed) {
        if (!unknown.isEmpty()) {
            return unknown.stream()
                    .limit(FAULTS_MAX)
                    .map(entry -> FieldFault.of("wasted", "print.not-of-order", entry))
                    .toList();
        }
        return printed == order.items().count() - items.count()
                ? List.of()
                : List.of(FieldFault.of(
                        "printed",
                        "print.sum-bad",
                        printed,
                        items.count(),
                        order.items().count()));
    }
}
