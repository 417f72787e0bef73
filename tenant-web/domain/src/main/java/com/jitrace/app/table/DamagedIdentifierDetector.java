package com.jitrace.app.table;

import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the cells of a column of identifiers that are damaged, are something else, or stand for many. The other cells show what is usual. */
public final class DamagedIdentifierDetector {
    /** A spreadsheet keeps so many digits of a number. */
    static final int KEPT_DIGITS = 15;

    private static final int CHARACTERS_MAX = 200;
    private static final int CUT_ZEROS_MIN = 3;
    private static final int PADDED_DIGITS_MIN = 6;
    private static final int LOST_ZEROS_MAX = 3;
    private static final int COUNTER_GAP_MAX = 10;

    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]*");
    private static final Pattern CUT = Pattern.compile("[1-9][0-9]{14}0+");

    /** Serials that are drawn from all of GS1's characters have commas and dashes by chance. */
    private static final Pattern RANDOM_SIGNS = Pattern.compile("^(?!.*://).*[0-9A-Za-z][!\"%&*<=>?][0-9A-Za-z]");

    private static final Pattern RANGE =
            Pattern.compile("[-0-9A-Za-z]*[0-9] ?(~|\\.{2,3}|至|到|--| to | bis | - ) ?[-0-9A-Za-z]*[0-9]");
    private static final Pattern PAIR = Pattern.compile("(|[-0-9A-Za-z]*[-A-Za-z])([0-9]{2,30})-(\\1)?([0-9]{2,30})");
    private static final Pattern LIST = Pattern.compile(" ?([,;、，；/ \\n\\r]) *\\n?");
    private static final Pattern WORDS = Pattern.compile(".*\\b\\p{Ll}{3,} .*|.* \\p{Ll}{3,}\\b.*");

    /** What programs write below a list. */
    private static final Pattern LAST_LINE = Pattern.compile("(?i)(count|rows|records|qty): ?[0-9]+|end|eof");

    /** Longer than any word for no value. */
    private static final Pattern PLAIN = Pattern.compile("[0-9A-Za-z]{6,}");

    private final CellValueKind kind;
    private final boolean isCut;
    private final boolean hasRandomSigns;
    private final boolean dashMeansRange;
    private final int paddedDigits;

    /** @param cells of the whole column, as they are read */
    public DamagedIdentifierDetector(CellValueKind kind, Supplier<Stream<String>> cells) {
        Supplier<Stream<String>> filled =
                () -> cells.get().filter(cell -> !cell.isEmpty() && cell.length() <= CHARACTERS_MAX);
        boolean isNew = kind == CellValueKind.NEW_IDENTIFIER;
        this.kind = kind;
        this.isCut = isCut(filled);
        this.hasRandomSigns = isNew && filled.get().anyMatch(RANDOM_SIGNS.asPredicate());
        this.dashMeansRange = isNew && dashMeansRange(filled.get());
        this.paddedDigits = isNew ? paddedDigits(filled) : 0;
    }

    public static boolean concern(CellValueKind kind) {
        return kind.isStoredIdentifier();
    }

    /** The key of the doubt's text. */
    public Optional<String> about(String cell) {
        if (cell.isEmpty() || cell.length() > CHARACTERS_MAX) {
            return Optional.empty();
        } else if (ImportTable.isShortened(cell) || (isCut && CUT.matcher(cell).matches())) {
            return Optional.of("table.digits-lost");
        } else if (kind != CellValueKind.NEW_IDENTIFIER) {
            return Optional.of("table.several").filter(key -> kind == CellValueKind.IDENTIFIER && isList(cell));
        } else if (PLAIN.matcher(cell).matches()) {
            return aboutLength(cell); // spares the millions of a long list the other patterns
        } else if (LAST_LINE.matcher(cell).matches()) {
            return Optional.of("table.no-identifier");
        } else if (hasRandomSigns) {
            return Optional.of("table.no-identifier").filter(key -> IdentifierCellCleaner.isPlaceholder(cell));
        } else if (IdentifierCellCleaner.isPlaceholder(cell) || IdentifierCellCleaner.isOtherValue(cell)) {
            return Optional.of("table.no-identifier");
        } else if (IdentifierCellCleaner.isGuarded(cell)) {
            return Optional.of("table.apostrophe");
        } else if (isList(cell) || RANGE.matcher(cell).matches() || (dashMeansRange && isRange(PAIR.matcher(cell)))) {
            return Optional.of("table.several");
        } else if (cell.indexOf(' ') > 0 && WORDS.matcher(cell).matches()) {
            return Optional.of("table.no-identifier");
        }
        return aboutLength(cell);
    }

    private Optional<String> aboutLength(String cell) {
        return Optional.of("table.zeros-lost").filter(key -> cell.length() < paddedDigits);
    }

    /** Most long numbers have only zeros after the digits that a spreadsheet keeps, and more of them than chance gives. */
    private static boolean isCut(Supplier<Stream<String>> cells) {
        Supplier<Stream<String>> numbers = () -> cells.get()
                .filter(cell ->
                        cell.length() > KEPT_DIGITS && NUMBER.matcher(cell).matches());
        IntSummaryStatistics zeros = numbers.get()
                .filter(CUT.asMatchPredicate())
                .mapToInt(cell -> cell.length() - KEPT_DIGITS)
                .summaryStatistics();
        return zeros.getSum() >= CUT_ZEROS_MIN
                && zeros.getCount() * 2 >= numbers.get().count();
    }

    /** The length of most numbers, if none has a leading zero, a few are a little shorter, and they are no counter; else 0. */
    private static int paddedDigits(Supplier<Stream<String>> cells) {
        if (!cells.get()
                .allMatch(cell ->
                        cell.length() <= KEPT_DIGITS && NUMBER.matcher(cell).matches())) {
            return 0;
        }
        LongSummaryStatistics values = cells.get().mapToLong(Long::parseLong).summaryStatistics();
        int digits = String.valueOf(values.getMax()).length();
        boolean padded = values.getCount() > 0
                && digits >= PADDED_DIGITS_MIN
                && values.getMax() - values.getMin() > values.getCount() * COUNTER_GAP_MAX
                && cells.get().filter(cell -> cell.length() == digits).count() * 2 >= values.getCount()
                && cells.get().anyMatch(cell -> cell.length() < digits && cell.length() >= digits - LOST_ZEROS_MAX);
        return padded ? digits : 0;
    }

    /** In 2024-2031 and 2024-2032, or beside 7312-0458, the dash belongs to the identifiers. */
    private static boolean dashMeansRange(Stream<String> cells) {
        Set<String> starts = new HashSet<>();
        return cells.filter(cell -> cell.indexOf('-') > 0)
                .map(PAIR::matcher)
                .filter(Matcher::matches)
                .allMatch(pair -> isRange(pair) && starts.add(pair.group(1) + pair.group(2)));
    }

    private static boolean isRange(Matcher pair) {
        if (!pair.matches()) {
            return false;
        }
        String first = pair.group(2);
        String last = pair.group(4);
        boolean ascends = first.length() == last.length() && first.compareTo(last) < 0;
        boolean prefixTwice = !pair.group(1).isEmpty() && pair.group(3) != null;
        return prefixTwice ? ascends || first.length() < last.length() : ascends && first.charAt(0) == last.charAt(0);
    }

    /** Several words of one form. Blanks and slashes also group one identifier, so with them the words must begin alike. */
    private static boolean isList(String cell) {
        Matcher between = LIST.matcher(cell);
        if (!between.find()) {
            return false;
        }
        List<String> words = List.of(LIST.split(cell));
        if (words.size() < 2 || !words.stream().allMatch(word -> word.matches("[-0-9A-Za-z]*[0-9][-0-9A-Za-z]*"))) {
            return false;
        }
        String first = words.getFirst();
        String start = first.substring(0, (first.length() + 1) / 2);
        return !"/ ".contains(between.group(1))
                ? words.stream().allMatch(word -> Math.abs(word.length() - first.length()) <= 1)
                : first.length() > 4
                        && words.stream().allMatch(word -> word.length() == first.length() && word.startsWith(start));
    }
}
