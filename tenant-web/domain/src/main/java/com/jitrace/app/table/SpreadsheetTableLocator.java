package com.jitrace.app.table;

import com.jitrace.app.limit.ProcessorTurns;
import com.jitrace.app.text.LocalisableMessage;
import java.text.Normalizer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the rows of a sheet that have a value, and finds the table among them. */
final class SpreadsheetTableLocator {
    /** The header is among so many first rows. */
    static final int HEAD_ROWS_MAX = 30;

    /** The last row of a spreadsheet. */
    private static final int LINE_MAX = 1 << 20;

    /** A row with more texts of its own is packed into one string. */
    private static final int OWN_TEXTS_MAX = 3;

    /** A longer cell is neither a column's name nor a key. */
    private static final int SIGN_CHARACTERS_MAX = 2_000;

    private static final int LINES_NAMED_MAX = 10;

    /** A shorter number in scientific notation can be a measured value, and stays as it is written. */
    private static final int LONG_NUMBER_DIGITS_MIN = 8;

    private static final Pattern SCIENTIFIC = Pattern.compile("([1-9])[.,]([0-9]{1,17})[eE]\\+([0-9]{1,2})");
    private static final Pattern TERMINAL_COLOUR = Pattern.compile("\\e\\[[0-9;]*m");

    private final ImportTableLimits kind;
    private final boolean placed;
    private final List<List<String>> rows = new ArrayList<>();
    private final List<Integer> lines = new ArrayList<>();
    private final List<LocalisableMessage> notes = new ArrayList<>();
    private final Map<Integer, Integer> namesByRow = new HashMap<>();
    private int widest;

    /** @param placed whether cells know their column; in a text, a row of another length may have shifted */
    SpreadsheetTableLocator(ImportTableLimits kind, boolean placed) {
        this.kind = kind;
        this.placed = placed;
    }

    void add(int line, List<String> cells) throws UnreadableTableException {
        ProcessorTurns.OF_NODE.pause();
        if (cells.stream().allMatch(cell -> tidy(cell).isEmpty())) {
            return;
        }
        if (cells.stream().skip(kind.columnsMax()).anyMatch(cell -> !cell.isBlank())) {
            throw new UnreadableTableException("table.too-many-columns", line, kind.columnsMax());
        }
        if (rows.size() > kind.rowsMax() + HEAD_ROWS_MAX || line > LINE_MAX) {
            throw new UnreadableTableException("table.too-many-rows", kind.rowsMax());
        }
        widest = Math.clamp(cells.size(), widest, kind.columnsMax());
        if ((long) widest * rows.size() > ImportTableLimits.CELLS_MAX) {
            throw new UnreadableTableException("table.too-many-rows", ImportTableLimits.CELLS_MAX / widest);
        }
        rows.add(compact(
                cells.stream()
                        .limit(kind.columnsMax())
                        .map(SpreadsheetTableLocator::tidy)
                        .toList(),
                rows));
        lines.add(Math.max(line, lines.isEmpty() ? 1 : lines.getLast() + 1));
    }

    /** A row in little memory. Lots, places and cases repeat from row to row, and are then kept only once. */
    static List<String> compact(List<String> cells, List<List<String>> above) {
        String[] shared = cells.toArray(String[]::new);
        List<String> previous = above.isEmpty() ? List.of() : above.getLast();
        int own = 0;
        for (int column = 0; column < shared.length; column++) {
            String same = ImportTable.cell(previous, column);
            if (shared[column].isEmpty()) {
                shared[column] = "";
            } else if (same.equals(shared[column])) {
                shared[column] = same;
                own += previous instanceof CompactStringList ? 1 : 0; // which gives a new string each time
            } else {
                own++;
            }
        }
        return own > OWN_TEXTS_MAX ? new CompactStringList(cells) : List.of(shared);
    }

    ImportTableLimits kind() {
        return kind;
    }

    int size() {
        return rows.size();
    }

    void note(LocalisableMessage note) {
        notes.add(note);
    }

    /** With composed accents, without blanks around it, and without the formula with which exports protect leading zeros. */
    private static String tidy(String written) {
        String cell = Normalizer.normalize(
                written.indexOf('\u001B') < 0
                        ? written
                        : TERMINAL_COLOUR.matcher(written).replaceAll(""),
                Normalizer.Form.NFC);
        int from = 0;
        int to = cell.length();
        while (from < to && isBlank(cell.charAt(from))) {
            from++;
        }
        while (from < to && isBlank(cell.charAt(to - 1))) {
            to--;
        }
        boolean guarded = cell.startsWith("=\"", from) && cell.indexOf('"', from + 2) == to - 1;
        return guarded
                ? tidy(cell.substring(from + 2, to - 1))
                : inDigits(cell.substring(from, to), LONG_NUMBER_DIGITS_MIN);
    }

    /** A number in scientific notation is written out, unless it has lost a digit or has too few. */
    static String inDigits(String cell, int digitsMin) {
        if (cell.indexOf('+') < 0) {
            return cell;
        }
        Matcher number = SCIENTIFIC.matcher(cell);
        return number.matches()
                        && number.group(2).length() == Integer.parseInt(number.group(3))
                        && number.group(2).length() + 1 >= digitsMin
                ? number.group(1) + number.group(2)
                : cell;
    }

    private static boolean isBlank(char c) {
        return c <= ' ' || Character.isSpaceChar(c) || c == '\u200B' || c == '\uFEFF';
    }

    /** How much the best row looks like a header of this kind; for the choice among separators and sheets. */
    int likeness() {
        return rows.isEmpty()
                ? 0
                : likeness(headerRow()) * 2 + (rows.get(headerRow()).size() > 1 ? 1 : 0);
    }

    private int likeness(int row) {
        int names = namesByRow.computeIfAbsent(
                row, any -> (int) signs(rows.get(row)).filter(kind.isColumn()).count());
        boolean aboveKey = names > 0 && row + 1 < rows.size() && hasKey(rows.get(row + 1));
        return 2 * names + (aboveKey ? 1 : 0);
    }

    private boolean isData(int row) {
        return likeness(row) == 0 && hasKey(rows.get(row));
    }

    private boolean hasKey(List<String> row) {
        return signs(row).anyMatch(kind.isKey());
    }

    private static Stream<String> signs(List<String> row) {
        return row.stream().filter(cell -> cell.length() <= SIGN_CHARACTERS_MAX);
    }

    private int headerRow() {
        int best = 0;
        for (int row = 1; row < Math.min(rows.size(), HEAD_ROWS_MAX) && !isData(row); row++) {
            best = likeness(row) > likeness(best) ? row : best;
        }
        return best;
    }

    ImportTable table() throws UnreadableTableException {
        if (rows.isEmpty()) {
            throw new UnreadableTableException("table.empty");
        }
        int head = headerRow();
        if (isData(head)) {
            throw new UnreadableTableException("table.no-header", lines.get(head));
        }
        if (head > 0) {
            note(LocalisableMessage.of("table.title", lines.get(head)));
        }
        dropReportRows(head);
        int end = rows.size();
        List<List<String>> body = rows.subList(head + 1, end);
        if (body.size() > kind.rowsMax()) {
            throw new UnreadableTableException("table.too-many-rows", kind.rowsMax());
        }
        int named = filled(rows.get(head));
        int width = placed
                ? Math.max(named, body.stream().mapToInt(List::size).max().orElse(0))
                : rows.get(head).size();
        boolean even = body.size() > 1
                && body.stream().allMatch(row -> row.size() == body.getFirst().size() && filled(row) <= width);
        return new ImportTable(
                sized(rows.get(head), width),
                body.stream()
                        .map(row -> placed || (row.size() >= named && (even || row.size() <= width))
                                ? sized(row, width)
                                : row)
                        .toList(),
                lines.subList(head + 1, end),
                notes);
    }

    /** Totals, footers, a line below the header, and the header and titles that a report repeats on each page. */
    private void dropReportRows(int head) {
        List<Integer> dropped = new ArrayList<>();
        int kept = head + 1;
        boolean belowTotal = false;
        boolean onlyTotals = true;
        for (int at = head + 1; at < rows.size(); at++) {
            List<String> row = rows.get(at);
            boolean total = NonDataRowDetector.isTotal(row, rows.get(kept - 1), at == rows.size() - 1);
            boolean ofReport = (total || NonDataRowDetector.isFooter(row, belowTotal))
                    && !NonDataRowDetector.isFullOfData(row, rows.get(head));
            boolean underlines = at == head + 1 && row.stream().allMatch(NonDataRowDetector::isFiller);
            if ((ofReport || underlines || repeatsHead(row, head)) && !hasKey(row)) {
                dropped.add(lines.get(at));
                belowTotal |= total;
                onlyTotals &= total;
            } else {
                belowTotal = false;
                lines.set(kept, lines.get(at));
                rows.set(kept++, row);
            }
        }
        rows.subList(kept, rows.size()).clear();
        lines.subList(kept, lines.size()).clear();
        if (!dropped.isEmpty()) {
            note(
                    dropped.size() == 1 && onlyTotals
                            ? LocalisableMessage.of("table.total", dropped.getFirst())
                            : LocalisableMessage.of("table.report-rows", dropped.size(), named(dropped)));
        }
    }

    /** The first of these lines, for a note. */
    static String named(List<Integer> lines) {
        return lines.stream()
                .limit(LINES_NAMED_MAX)
                .map(String::valueOf)
                .collect(Collectors.joining(", ", "", lines.size() > LINES_NAMED_MAX ? ", …" : ""));
    }

    private boolean repeatsHead(List<String> row, int head) {
        for (List<String> above : rows.subList(0, head + 1)) {
            if (row.getFirst().equals(above.getFirst())
                    && row.subList(0, filled(row)).equals(above.subList(0, filled(above)))) {
                return true;
            }
        }
        return false;
    }

    private static int filled(List<String> row) {
        int size = row.size();
        while (size > 0 && row.get(size - 1).isEmpty()) {
            size--;
        }
        return size;
    }

    static List<String> sized(List<String> row, int width) {
        return row.size() == width ? row : new SizedRow(row, width);
    }

    /** A row that is cut or filled up to a width, without a copy of its cells. */
    private static final class SizedRow extends AbstractList<String> {
        private final List<String> row;
        private final int width;

        SizedRow(List<String> row, int width) {
            this.row = row;
            this.width = width;
        }

        @Override
        public String get(int column) {
            return ImportTable.cell(row, Objects.checkIndex(column, width));
        }

        @Override
        public int size() {
            return width;
        }
    }
}
