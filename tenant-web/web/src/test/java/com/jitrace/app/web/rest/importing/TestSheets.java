package com.jitrace.app.web.rest.importing;

import com.jitrace.app.table.SpreadsheetOutputFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.poi.hssf.usermodel.HSSFCell;
import org.apache.poi.hssf.usermodel.HSSFRow;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;

/** Writes rows as files; the header comes first. */
final class TestSheets {
    private TestSheets() {}

    /** As JiTrace's exports are written. */
    static byte[] written(SpreadsheetOutputFormat format, List<List<String>> rows) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try {
            format.write(file, "Sheet", rows.getFirst(), rows.listIterator(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }

    static byte[] binaryWorkbook(List<List<String>> rows) {
        return binaryWorkbook(rows, "(?!)");
    }

    /** @param numbers the pattern of the cells that are stored as numbers */
    static byte[] binaryWorkbook(List<List<String>> rows, String numbers) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (HSSFWorkbook workbook = new HSSFWorkbook()) {
            HSSFSheet sheet = workbook.createSheet();
            for (List<String> cells : rows) {
                HSSFRow row = sheet.createRow(sheet.getPhysicalNumberOfRows());
                for (String text : cells) {
                    HSSFCell cell = row.createCell(row.getPhysicalNumberOfCells());
                    if (text.matches(numbers)) {
                        cell.setCellValue(Double.parseDouble(text));
                    } else {
                        cell.setCellValue(text);
                    }
                }
            }
            workbook.write(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }
}
