package com.jitrace.app.table;

import com.jitrace.app.text.LocalisableMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVPrinter;
import org.apache.commons.csv.CSVRecord;

/**
 * The rows below a header. Columns keep their places; one without a name has the header "".
 *
 * @param lines for each row, the number that a spreadsheet program shows beside it
 * @param notes what the reader decided or left out, for the person who brought the file
 */
public record ImportTable(
        List<String> header, List<List<String>> rows, List<Integer> lines, List<LocalisableMessage> notes) {
    /** Stands for a formula that no program has computed. */
    public static final String NOT_COMPUTED = "#FORMULA?";

    /** Marks a note in the stored text; no cell has this character. */
    private static final String NOTE = "\u0001";

    private static final int PIECE_CHARACTERS = 16 << 10;

    private static final Pattern ERROR =
            Pattern.compile("#(N/A|NV|(DIV/0|VALUE|WERT|REF|BEZUG|NUM|ZAHL|NULL|SPILL|CALC)!|NAME\\?)");

    private static final Pattern SHORTENED = Pattern.compile("[0-9]([.,][0-9]+)?E\\+[0-9]+");

    public ImportTable {
        header = List.copyOf(header);
        rows = List.copyOf(rows);
        lines = List.copyOf(lines);
        notes = List.copyOf(notes);
    }

    /** The spreadsheet's number of a row, the first below the header being 1. */
    public int line(int row) {
        return lines.get(row - 1);
    }

    /** The cell, or "" when the row has none there. */
    public static String cell(List<String> row, int column) {
        return column >= 0 && column < row.size() ? row.get(column) : "";
    }

    /** The reverse of {@link #line}; 0 if no row is in this line. */
    public int row(int line) {
        return Math.max(0, Collections.binarySearch(lines, line) + 1);
    }

    public Stream<String> cells(int column) {
        return rows.stream().map(row -> cell(row, column));
    }

    public boolean hasValues(int column) {
        return cells(column).anyMatch(cell -> !cell.isEmpty());
    }

    /** The header of a column, or its number if it has none. */
    public String name(int column) {
        return header.get(column).isEmpty() ? "#" + (column + 1) : header.get(column);
    }

    /** The notes, and one that names the columns which have values and are not used. */
    public List<LocalisableMessage> notes(IntPredicate used) {
        String unused = IntStream.range(0, header.size())
                .filter(column -> !used.test(column) && hasValues(column))
                .mapToObj(this::name)
                .collect(Collectors.joining(", "));
        return unused.isEmpty()
                ? notes
                : Stream.concat(notes.stream(), Stream.of(LocalisableMessage.of("table.unused", unused)))
                        .toList();
    }

    /** Whether a spreadsheet has written a long number like 4.5E+11, and so has lost its last digits. */
    public static boolean isShortened(String cell) {
        return SHORTENED.matcher(cell).matches();
    }

    /** Whether a cell has the error of a formula, or a formula without a result. */
    public static boolean isError(String cell) {
        return cell.startsWith("#")
                && (cell.equals(NOT_COMPUTED) || ERROR.matcher(cell).matches());
    }

    /** The same table with one more note. */
    public ImportTable with(LocalisableMessage note) {
        return new ImportTable(
                header,
                rows,
                lines,
                Stream.concat(notes.stream(), Stream.of(note)).toList());
    }

    public ImportTable withHeader(List<String> changed) {
        return new ImportTable(changed, rows, lines, notes);
    }

    public ImportTable withRows(List<List<String>> changed) {
        return new ImportTable(header, changed, lines, notes);
    }

    /** The form in which a table is stored: CSV with each row in its line, and the notes at the end. */
    public String text() {
        // in pieces, because one growing buffer would take up to three times the memory of the text
        StringJoiner pieces = new StringJoiner("");
        StringBuilder out = new StringBuilder();
        try (CSVPrinter printer = new CSVPrinter(out, CSVFormat.RFC4180)) {
            printer.printRecord(header);
            for (int i = 0; i < rows.size(); i++) {
                out.append("\n".repeat(lines.get(i) - (i == 0 ? 1 : lines.get(i - 1)) - 1));
                printer.printRecord(rows.get(i));
                if (out.length() > PIECE_CHARACTERS) {
                    pieces.add(out);
                    out.setLength(0);
                }
            }
            for (LocalisableMessage note : notes) {
                printer.printRecord(Stream.concat(Stream.of(NOTE, note.key()), note.arguments().stream())
                        .toList());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a string takes everything", e);
        }
        return pieces.add(out).toString();
    }

    /** Reads what {@link #text} wrote. */
    public static ImportTable parse(String text) {
        List<List<String>> rows = new ArrayList<>();
        List<Integer> lines = new ArrayList<>();
        List<LocalisableMessage> notes = new ArrayList<>();
        try (CSVParser parser = CSVParser.parse(text, CSVFormat.RFC4180)) {
            for (CSVRecord line : parser) {
                List<String> cells = line.toList();
                if (cells.size() > 1 && cells.getFirst().equals(NOTE)) {
                    notes.add(new LocalisableMessage(cells.get(1), cells.subList(2, cells.size())));
                } else if (!text.startsWith("\n", (int) line.getCharacterPosition())
                        && !text.startsWith("\r", (int) line.getCharacterPosition())) {
                    rows.add(SpreadsheetTableLocator.compact(cells, rows));
                    lines.add((int) line.getRecordNumber());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a stored table is CSV", e);
        }
        return new ImportTable(rows.getFirst(), rows.subList(1, rows.size()), lines.subList(1, lines.size()), notes);
    }
}
