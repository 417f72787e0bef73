package com.jitrace.app.table;

import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Writes rows for a spreadsheet without holding them. A {@link Number} becomes a number; anything else is text, and never a formula. */
public enum SpreadsheetOutputFormat {
    CSV("text/csv"),
    XLSX("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");

    private static final int HELD_ROWS_MAX = 1_000;
    /** Excel takes a file without it for one in the system's code page. */
    private static final String BYTE_ORDER_MARK = "\ufeff";

    private final String mediaType;

    SpreadsheetOutputFormat(String mediaType) {
        this.mediaType = mediaType;
    }

    public String mediaType() {
        return mediaType;
    }

    public String fileName(String name) {
        return name + "." + name().toLowerCase(Locale.ROOT);
    }

    /** Leaves the stream open. */
    public void write(OutputStream out, String sheetName, List<String> header, Iterator<? extends List<?>> rows)
            throws IOException {
        switch (this) {
            case CSV -> csv(new OutputStreamWriter(out, StandardCharsets.UTF_8), header, rows);
            case XLSX -> workbook(new Workbook(out, "JiTrace", "1.0"), sheetName, header, rows);
        }
    }

    private static void csv(Writer out, List<String> header, Iterator<? extends List<?>> rows) throws IOException {
        out.write(BYTE_ORDER_MARK + CsvLineWriter.of(header));
        while (rows.hasNext()) {
            out.write(CsvLineWriter.withNumbers(
                    rows.next().stream().map(Object::toString).toList()));
        }
        out.flush();
    }

    private static void workbook(Workbook book, String name, List<String> header, Iterator<? extends List<?>> rows)
            throws IOException {
        Worksheet sheet = book.newWorksheet(name);
        sheet.freezePane(0, 1);
        fill(sheet, 0, header);
        for (int row = 1; rows.hasNext(); row++) {
            fill(sheet, row, rows.next());
            if (row % HELD_ROWS_MAX == 0) {
                sheet.flush();
            }
        }
        book.finish();
    }

    private static void fill(Worksheet sheet, int row, List<?> cells) {
        for (int column = 0; column < cells.size(); column++) {
            if (cells.get(column) instanceof Number number) {
                sheet.value(row, column, number);
            } else {
                sheet.inlineString(row, column, cells.get(column).toString());
            }
        }
    }
}
