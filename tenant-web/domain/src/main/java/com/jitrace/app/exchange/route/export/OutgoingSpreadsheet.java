package com.jitrace.app.exchange.route.export;

import com.jitrace.app.table.CsvLineWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Rows of texts and numbers below a header, as CSV or as a workbook. No cell can be taken for a formula. */
record OutgoingSpreadsheet(String name, List<String> header, List<List<Object>> rows) {
    OutgoingFile as(String format) {
        return new OutgoingFile(
                name + "." + format,
                rows.size(),
                format.equals("xlsx") ? workbook() : csv().getBytes(StandardCharsets.UTF_8));
    }

    String csv() {
        return CsvLineWriter.of(header)
                + rows.stream()
                        .map(row -> CsvLineWriter.of(
                                row.stream().map(Object::toString).toList()))
                        .collect(Collectors.joining());
    }

    private byte[] workbook() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "JiTrace", "1.0")) {
            Worksheet sheet = workbook.newWorksheet(name);
            write(sheet, 0, header);
            for (int row = 0; row < rows.size(); row++) {
                write(sheet, row + 1, rows.get(row));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void write(Worksheet sheet, int row, List<?> cells) {
        for (int column = 0; column < cells.size(); column++) {
            if (cells.get(column) instanceof Number number) {
                sheet.value(row, column, number);
            } else {
                sheet.value(row, column, cells.get(column).toString());
            }
        }
    }
}
