package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.BatchItems;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Which items a user means. */
public sealed interface GoodsSelection {

    /** The cases and pallets that it names, by SSCC or id, each once. */
    default List<String> units() {
        return switch (this) {
            case Codes codes ->
                codes.typed().stream()
                        .limit(Codes.CODES_MAX)
                        .filter(SelectedItems::isUnit)
                        .map(String::trim)
                        .distinct()
                        .toList();
            case OfUnit unit -> List.of(unit.unit());
            default -> List.of();
        };
    }

    /** Whether it names items by their codes, which shows that somebody had them in hand. Their numbers are public. */
    default boolean isScanned() {
        return this instanceof Codes || this instanceof Found;
    }

    /** Codes that the door has looked up already, by {@link AccessCheckedCodeResolver}, and units by their SSCC or id. */
    record Found(List<IssuedItem> items, List<String> units) implements GoodsSelection {
        public static Found of(IssuedItem item) {
            return new Found(List.of(item), List.of());
        }

        public static Found ofUnit(String name) {
            return new Found(List.of(), List.of(name));
        }
    }

    /** Codes as scanned, typed or pasted, one item each. Links to codes are read as codes; an SSCC or a unit's id stands for the unit's contents. */
    record Codes(List<String> typed) implements GoodsSelection {
        /** Most codes in one request. */
        public static final int CODES_MAX = 10_000;

        private static final int CODE_CHARACTERS = 20;

        /** The line below a bar code, with a serial of any length. */
        private static final Pattern PRINTED_LINE = Pattern.compile(
                "\\(01\\) ?[0-9]{14}(?: ?\\(1[0157]\\) ?[^\\s()]+){0,4} ?\\(21\\) ?[^\\s()]+(?: ?\\(1[0157]\\) ?[^\\s()]+){0,4}");

        public Codes {
            typed = typed.stream().filter(code -> !code.isBlank()).toList();
        }

        /**
         * Reads a text with one or more codes in each line. A code that fills its line may contain blanks, as on labels. It stops at the
         * first code beyond the limit, for which the request is refused.
         */
        public static Codes of(String text) {
            return new Codes(text.lines()
                    .flatMap(line -> Arrays.stream(line.split("[,;]")))
                    .flatMap(part -> isOne(part)
                            ? Stream.of(part.trim())
                            : Arrays.stream(part.trim().split("\\s+")))
                    .filter(code -> !code.isBlank())
                    .limit(CODES_MAX + 1L)
                    .toList());
        }

        private static boolean isOne(String part) {
            // of several labels in a line, none may be taken for a lot or a query of the first
            long labels = Arrays.stream(part.trim().split("\\s+"))
                    .limit(CODES_MAX + 1L)
                    .filter(word ->
                            ScannedLabelText.of(word).serial().length() == CODE_CHARACTERS || Sscc.isMeant(word))
                    .count();
            return (labels <= 1
                            && (Sscc.isMeant(part)
                                    || ScannedLabelText.of(part).serial().length() == CODE_CHARACTERS))
                    || PRINTED_LINE.matcher(part.trim()).matches()
                    || part.replaceAll("\\s", "").length() <= CODE_CHARACTERS;
        }
    }

    /** Items first…last (both included, counted from 0) of one batch. */
    record Range(BatchRef ref, int first, int last) implements GoodsSelection {
        public IndexSpan span() {
            return new IndexSpan(first, last);
        }
    }

    /** Several ranges that do not overlap, in any order. */
    record OfRanges(List<Range> ranges) implements GoodsSelection {
        /** Most batches in one request; each is looked up by itself. */
        static final int BATCHES_MAX = 200;

        /** The items as entries name them: ascending, with neighbours joined. */
        public List<BatchItems> items() {
            return ItemSet.of(ranges.stream()
                            .map(one -> ItemNumberRange.of(one.ref(), one.span()))
                            .toList())
                    .items();
        }
    }

    /** A unit with its contents, by its id on the chain or by the SSCC on its label. */
    record OfUnit(String unit) implements GoodsSelection {}
}
