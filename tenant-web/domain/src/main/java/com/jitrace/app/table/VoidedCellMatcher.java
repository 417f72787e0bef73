package com.jitrace.app.table;

import com.jitrace.app.text.DayParser;
import com.jitrace.app.text.NumberParser;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.YesNoParser;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Tells the cells of one column that have a {@link VoidedRowMark}: by their words under any header, and by what the header asks. */
public final class VoidedCellMatcher implements Predicate<String> {
    private static final int CHARACTERS_MAX = 80;
    private static final int REMEMBERED_MAX = 1_000;

    private static final Pattern VALID = Pattern.compile("(is|是否)?(valid|有效|gultig|valide|valido)");
    private static final Pattern ACTIVE = Pattern.compile("(is|是否)?(active|enabled|启用|可用|aktiv|actif|activo)(状态)?");
    private static final Pattern LAST_DAY = Pattern.compile(
            "ends?(at|on|date)?|valid(until|to|through)|(date)?expire[sd](at|on|date)?|(结束|截止|过期|失效|到期)(时间|日期)|gultigbis");
    private static final Pattern USES_LEFT =
            Pattern.compile("(剩余(可用|使用)?|可用)次数|remaining(uses|usage|redemptions)|(uses|redemptions)(left|remaining)");
    private static final Pattern UNIT = Pattern.compile("[(（\\[][^)）\\]]*[)）\\]]$");

    /** A stock or a difference can be negative beside goods that count. */
    private static final Pattern OTHER_QUANTITY = Pattern.compile("(?!.*(存|余|差|欠|未|可用)).*数量");

    private static final Pattern START_OF_SPAN = Pattern.compile("^.*([至到~～–—]| - | to | bis ) *(?=.{8})");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,7}([.,][0-9]+)?");
    private static final Pattern CLAUSE_END = Pattern.compile("[,，;；:：(（。!！]| [-–—] ");
    private static final Pattern TICK = Pattern.compile("[√✓✔☑*]");

    /** Also the days that databases write for "never". */
    private static final Pattern NOTHING = Pattern.compile("[^1-9]*|(0001|1900|1970)[-/]0?1[-/]0?1.*|9999[-/].*");

    private final Set<VoidedRowMark> marks;
    private final List<Predicate<String>> tests = new ArrayList<>();
    private final Map<String, Boolean> known = new HashMap<>();

    /** @param marks those that matter in this file */
    public VoidedCellMatcher(ImportTable table, int column, Set<VoidedRowMark> marks, LocalDate today) {
        this.marks = marks;
        String header = table.header().get(column);
        CellValueKind kind = ColumnHeaderDictionary.kindOf(header);
        if (kind == CellValueKind.TEXT || kind == CellValueKind.STATUS) {
            tests.add(this::hasWord);
        }
        if (marks.contains(VoidedRowMark.UNKNOWN_STATUS) && kind == CellValueKind.STATUS) {
            Function<String, StatusColumnValue> statuses = StatusColumnValue.below(header);
            tests.add(cell -> statuses.apply(cell) != StatusColumnValue.GOOD);
        }
        addFlags(SpellingNormaliser.fold(header), today);
        if (marks.contains(VoidedRowMark.OVERDUE)
                && (ColumnHeaderDictionary.EXPIRES.test(header)
                        || LAST_DAY.matcher(SpellingNormaliser.fold(header)).matches())) {
            tests.add(cell -> isBefore(START_OF_SPAN.matcher(cell).replaceFirst(""), today));
        }
        if (kind == CellValueKind.AMOUNT) {
            addAmounts(table, column);
        } else if (marks.contains(VoidedRowMark.NEGATIVE) && isOtherAmount(header)) {
            tests.add(NumberParser::isNegative); // zero is usual here: no cases, but three bottles
        }
    }

    private static boolean isOtherAmount(String header) {
        String bare = UNIT.matcher(header).replaceFirst("");
        return ColumnHeaderDictionary.kindOf(bare) == CellValueKind.AMOUNT
                || OTHER_QUANTITY.matcher(SpellingNormaliser.fold(bare)).matches();
    }

    private void addFlags(String header, LocalDate today) {
        if (marks.stream().anyMatch(mark -> mark != VoidedRowMark.EXPIRED && mark.isFlag(header))) {
            boolean namesPerson = header.endsWith("by") || header.endsWith("人");
            Predicate<String> isNothing =
                    namesPerson ? IdentifierCellCleaner::isPlaceholder : NOTHING.asMatchPredicate();
            tests.add(cell -> isYes(cell) || !(isNothing.test(cell) || isInFuture(cell, today)));
        } else if (marks.contains(VoidedRowMark.USED)
                && USES_LEFT.matcher(header).matches()) {
            tests.add(cell -> NumberParser.count(cell).equals(Optional.of(0)));
        } else if (marks.contains(VoidedRowMark.EXPIRED) && VoidedRowMark.EXPIRED.isFlag(header)) {
            tests.add(VoidedCellMatcher::isYes); // its days are those of the future too
        } else if ((marks.contains(VoidedRowMark.VOIDED)
                        && VALID.matcher(header).matches())
                || (marks.contains(VoidedRowMark.WITHDRAWN)
                        && ACTIVE.matcher(header).matches())) {
            tests.add(cell -> YesNoParser.read(cell).equals(Optional.of(false)));
        }
    }

    private void addAmounts(ImportTable table, int column) {
        boolean isQuantity = ColumnHeaderDictionary.QUANTITY
                .or(ColumnHeaderDictionary.MOVED_QUANTITY)
                .test(table.header().get(column));
        if (marks.contains(VoidedRowMark.NEGATIVE)) {
            tests.add(cell -> NumberParser.isNegative(cell)
                    || (isQuantity && NumberParser.count(cell).equals(Optional.of(0))));
        }
        if (marks.contains(VoidedRowMark.MANY) && isQuantity) {
            Set<String> beyondRows = beyondTheirRows(table, column);
            tests.add(beyondRows::contains);
        }
    }

    /** An ERP writes the quantity of an order's line beside each of its serials, or beside the first. */
    private static Set<String> beyondTheirRows(ImportTable table, int column) {
        Map<String, Integer> rows = new HashMap<>();
        String above = "";
        for (List<String> row : table.rows()) {
            above = ImportTable.cell(row, column).isEmpty() ? above : ImportTable.cell(row, column);
            rows.merge(above, 1, Integer::sum);
        }
        rows.entrySet()
                .removeIf(one -> NumberParser.pieces(one.getKey()).stream()
                        .limit(1) // 1.000 is one
                        .map(BigDecimal::intValue)
                        .noneMatch(quantity -> quantity > 1 && one.getValue() % quantity != 0));
        return rows.keySet();
    }

    private static boolean isYes(String cell) {
        return YesNoParser.read(cell).orElseGet(() -> TICK.matcher(cell).matches());
    }

    /** Tomorrow has begun in the east, and an amount like 12.50 also reads as a month. */
    private static boolean isInFuture(String cell, LocalDate today) {
        List<DayParser> days = NUMBER.matcher(cell).matches() ? List.of() : days(cell);
        return !days.isEmpty() && days.stream().allMatch(day -> day.first().isAfter(today.plusDays(1)));
    }

    private static List<DayParser> days(String cell) {
        return DayParser.meanings(cell.split("[ T](?=[0-9]{1,2}:)", 2)[0]);
    }

    private static boolean isBefore(String cell, LocalDate today) {
        List<DayParser> days = days(cell);
        return !days.isEmpty()
                && !NOTHING.matcher(cell).matches()
                && days.stream().allMatch(day -> day.last().isBefore(today));
    }

    /** A remark counts by a phrase or by its first clause, as in "void, wrong address". */
    private boolean hasWord(String cell) {
        if (marks.stream().anyMatch(mark -> mark.isSaidIn(cell))) {
            return true;
        }
        String clause = CLAUSE_END.split(cell, 2)[0];
        if (clause.chars().anyMatch(Character::isDigit)) {
            return false; // spares folding the numbers and identifiers of a large file
        }
        String word = SpellingNormaliser.fold(clause);
        return marks.stream().anyMatch(mark -> mark.isWord(word));
    }

    /** False if no cell of the column can have a mark. */
    public boolean isPossible() {
        return !tests.isEmpty();
    }

    @Override
    public boolean test(String cell) {
        if (cell.isEmpty()) {
            return false;
        }
        if (known.size() >= REMEMBERED_MAX) {
            known.clear();
        }
        return known.computeIfAbsent(
                cell.substring(0, Math.min(cell.length(), CHARACTERS_MAX)),
                start -> tests.stream().anyMatch(one -> one.test(start)));
    }
}
