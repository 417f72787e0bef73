package com.jitrace.app.table;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Reads CSV (RFC 4180) with the separator that gives the best header, or that a first line {@code sep=;} names. */
final class CsvReader {
    private static final String SEPARATORS = ",;\t|";
    private static final int SAMPLE_CHARACTERS_MAX = 64 << 10;
    private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=([^\"\r\n])\"?[,;\t]*\\R");

    /** The first bytes of files that are no text table. */
    private static final List<String> OTHER_FORMATS = List.of(
            "\u00D0\u00CF\u0011",
            "%PDF",
            "<?xml",
            "<html",
            "<!DOC",
            "<table",
            "<meta",
            "\u0089PNG",
            "\u00FF\u00D8",
            "\u001F\u008B");

    private CsvReader() {}

    static SpreadsheetTableLocator read(byte[] bytes, String codePage, ImportTableLimits kind)
            throws UnreadableTableException {
        if (OTHER_FORMATS.stream().anyMatch(TextEncoding.head(bytes)::startsWith)) {
            throw new UnreadableTableException("table.other-format");
        }
        SpreadsheetTableLocator grid = new SpreadsheetTableLocator(kind, false);
        TextEncoding encoding =
                TextEncoding.of(bytes, codePage, candidate -> bestLikeness(bytes, candidate, kind), grid::note);
        Charset charset = encoding.charset();
        try {
            String sample = sample(text(bytes, charset));
            Reader text = text(bytes, charset);
            Matcher declared = DECLARED.matcher(sample);
            boolean isDeclared = declared.lookingAt();
            char separator = isDeclared ? declared.group(1).charAt(0) : separator(sample, kind);
            if (isDeclared) {
                text.skip(declared.end());
            }
            fill(grid, text, separator, Integer.MAX_VALUE);
            if (separator == ';' && DecimalMark.hasPointWithTwoMeanings(sample)) {
                grid.note(DecimalMark.SEMICOLONS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the bytes are in memory", e);
        }
        return grid;
    }

    private static int bestLikeness(byte[] bytes, Charset charset, ImportTableLimits kind) {
        String sample = new String(bytes, 0, Math.min(bytes.length, SAMPLE_CHARACTERS_MAX), charset);
        return Math.max(0, likeness(sample, separator(sample, kind), kind));
    }

    /** Returns the text without its byte order mark. */
    private static Reader text(byte[] bytes, Charset charset) throws IOException {
        Reader text = new BufferedReader(new InputStreamReader(new ByteArrayInputStream(bytes), charset));
        text.mark(1);
        if (text.read() != '\uFEFF') {
            text.reset();
        }
        return text;
    }

    private static String sample(Reader text) throws IOException {
        CharBuffer sample = CharBuffer.allocate(SAMPLE_CHARACTERS_MAX);
        int read = 0;
        while (read >= 0 && sample.hasRemaining()) {
            read = text.read(sample);
        }
        return sample.flip().toString();
    }

    private static char separator(String sample, ImportTableLimits kind) {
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

    private static int likeness(String sample, char separator, ImportTableLimits kind) {
        SpreadsheetTableLocator grid = new SpreadsheetTableLocator(
                new ImportTableLimits(
                        kind.bytesMax(), kind.rowsMax(), SAMPLE_CHARACTERS_MAX, kind.isColumn(), kind.isKey()),
                false);
        try {
            fill(grid, new StringReader(sample), separator, SpreadsheetTableLocator.HEAD_ROWS_MAX);
            return grid.likeness();
        } catch (UnreadableTableException further) {
            return grid.likeness(); // of the rows before the fault, which the whole reading reports
        }
    }

    private static void fill(SpreadsheetTableLocator grid, Reader text, char separator, int rowsMax)
            throws UnreadableTableException {
        CSVFormat format = CSVFormat.RFC4180
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(separator != '\t')
                .get();
        RowLengthLimitReader counted = new RowLengthLimitReader(text, separator);
        int line = 0;
        try (CSVParser parser = CSVParser.parse(counted, format)) {
            for (CSVRecord row : parser) {
                counted.nextRow();
                grid.add(++line, row.stream().map(CsvLineWriter::unguarded).toList());
                if (grid.size() > rowsMax) {
                    return;
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw counted.fault(line + 1, grid.kind());
        }
    }
}
