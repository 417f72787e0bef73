package com.jitrace.app.table;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Reads CSV (RFC 4180) with the separator that gives the best header, or that a first line {@code sep=;} names. */
final class SeparatedText {
    private static final String SEPARATORS = ",;\t|";
    private static final int SAMPLE_CHARACTERS_MAX = 64 << 10;
    private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=([^\"\r\n])\"?[,;\t]*\\R");

    private SeparatedText() {}

    static Grid read(byte[] bytes, TableKind kind) throws UnreadableTable {
        Grid grid = new Grid(kind, false);
        String text = TextEncoding.decode(bytes, grid::note);
        Matcher declared = DECLARED.matcher(text);
        if (declared.lookingAt()) {
            fill(grid, text.substring(declared.end()), declared.group(1).charAt(0), Integer.MAX_VALUE);
        } else {
            fill(
                    grid,
                    text,
                    separator(text.substring(0, Math.min(text.length(), SAMPLE_CHARACTERS_MAX)), kind),
                    Integer.MAX_VALUE);
        }
        return grid;
    }

    private static char separator(String sample, TableKind kind) {
        char best = ',';
        int most = 0;
        for (char separator : SEPARATORS.toCharArray()) {
            int likeness = likeness(sample, separator, kind);
            if (likeness > most) {
                best = separator;
                most = likeness;
            }
        }
        return best;
    }

    private static int likeness(String sample, char separator, TableKind kind) {
        Grid grid = new Grid(
                new TableKind(kind.bytesMax(), kind.rowsMax(), SAMPLE_CHARACTERS_MAX, kind.isColumn(), kind.isKey()),
                false);
        try {
            fill(grid, sample, separator, Grid.HEAD_ROWS_MAX);
            return grid.likeness();
        } catch (UnreadableTable further) {
            return grid.likeness(); // of the rows before the fault, which the whole reading reports
        }
    }

    private static void fill(Grid grid, String text, char separator, int rowsMax) throws UnreadableTable {
        CSVFormat format = CSVFormat.RFC4180
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(separator != '\t')
                .get();
        int line = 0;
        try (CSVParser parser = CSVParser.parse(text, format)) {
            for (CSVRecord row : parser) {
                grid.add(++line, Arrays.asList(row.values()));
                if (grid.size() > rowsMax) {
                    return;
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw new UnreadableTable("table.quote", line + 1);
        }
    }
}
