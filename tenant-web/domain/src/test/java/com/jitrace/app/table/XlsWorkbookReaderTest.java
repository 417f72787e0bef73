package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.text.LocalisableMessage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.NumberRecord;
import org.apache.poi.hssf.record.common.UnicodeString;
import org.apache.poi.hssf.usermodel.HSSFCell;
import org.apache.poi.hssf.usermodel.HSSFCellStyle;
import org.apache.poi.hssf.usermodel.HSSFFormulaEvaluator;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.ss.util.CellRangeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XlsWorkbookReaderTest {
    private static final ImportTableLimits KIND = ImportTableLimits.of(
            100,
            List.of(
                    ImportField.of("lot", ColumnHeaderDictionary.LOT),
                    ImportField.of("made", ColumnHeaderDictionary.MADE)));

    private static byte[] workbook() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (HSSFWorkbook workbook = new HSSFWorkbook()) {
            workbook.createSheet("Hidden").createRow(0).createCell(0).setCellValue("lot");
            workbook.setSheetHidden(0, true);
            workbook.createSheet("说明").createRow(0).createCell(0).setCellValue("请勿修改表头");
            HSSFSheet sheet = workbook.createSheet("Lots");
            sheet.createRow(0).createCell(0).setCellValue("批号");
            sheet.getRow(0).createCell(1).setCellValue("生产日期");
            number(sheet, 1, 0, 4711, "0000000");
            number(sheet, 1, 1, 46_023, "m/d/yy");
            sheet.addMergedRegion(new CellRangeAddress(1, 4, 1, 1));
            number(sheet, 2, 0, 9, "General");
            sheet.getRow(2).setZeroHeight(true);
            number(sheet, 3, 0, 1_234_567_890_123_456d, "0");
            sheet.createRow(4).createCell(0).setCellFormula("\"L\"&7");
            HSSFFormulaEvaluator.evaluateAllFormulaCells(workbook);
            workbook.write(file);
        }
        return file.toByteArray();
    }

    private static void number(HSSFSheet sheet, int row, int column, double value, String format) {
        HSSFCellStyle style = sheet.getWorkbook().createCellStyle();
        style.setDataFormat(sheet.getWorkbook().createDataFormat().getFormat(format));
        HSSFCell cell = (sheet.getRow(row) == null ? sheet.createRow(row) : sheet.getRow(row)).createCell(column);
        cell.setCellValue(value);
        cell.setCellStyle(style);
    }

    @Test
    void itIsReadLikeANewerOne() throws IOException, UnreadableTableException {
        ImportTable table = KIND.read(workbook(), "");

        assertThat(table.rows())
                .containsExactly(
                        List.of("0004711", "2026-01-01"),
                        List.of("1.23456789012346E+15", "2026-01-01"),
                        List.of("L7", "2026-01-01"));
        assertThat(table.notes())
                .containsExactly(
                        LocalisableMessage.of("table.hidden", 1), LocalisableMessage.of("table.sheet", "Lots"));
    }

    @Test
    void oneWithTooManyTextsIsRefusedBeforeTheyAreHeld() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (HSSFWorkbook workbook = new HSSFWorkbook()) {
            workbook.createSheet();
            IntStream.rangeClosed(0, XlsWorkbookReader.SHARED_TEXTS_MAX)
                    .forEach(number -> workbook.getInternalWorkbook().addSSTString(new UnicodeString("T" + number)));
            workbook.write(file);
        }
        assertThatThrownBy(() -> KIND.read(file.toByteArray(), "")).hasMessageContaining("table.binary-too-large");
    }

    @Test
    void aDamagedOneIsReadOrRefusedWithACause() throws IOException {
        byte[] whole = workbook();
        Random random = new Random(97);
        Set<String> outcomes = new HashSet<>();
        for (int attempt = 0; attempt < 1_000; attempt++) {
            byte[] damaged = whole.clone();
            random.ints(3, 8, whole.length).forEach(at -> damaged[at] = (byte) random.nextInt());
            try {
                outcomes.add(KIND.read(damaged, "").text().isEmpty() ? "nothing" : "read");
            } catch (UnreadableTableException refused) {
                outcomes.add(refused.fault().code());
            }
        }
        assertThat(outcomes).contains("read", "table.workbook").doesNotContain("nothing");
    }

    @ParameterizedTest
    @CsvSource({"128,57,2027-01-01", "129,55,2027-01-01", "134,57,2027-01"})
    void itsFontsTellWhatARegionalFormatShows(int charset, short format, String day)
            throws IOException, UnreadableTableException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (HSSFWorkbook workbook = new HSSFWorkbook()) {
            workbook.getFontAt(0).setCharSet(charset);
            HSSFSheet sheet = workbook.createSheet();
            sheet.createRow(0).createCell(0).setCellValue("生产日期");
            number(sheet, 1, 0, 46_388, "General");
            sheet.getRow(1).getCell(0).getCellStyle().setDataFormat(format);
            workbook.write(file);
        }
        assertThat(KIND.read(file.toByteArray(), "").rows()).containsExactly(List.of(day));
    }

    @Test
    void cellsArePlacedByTheirRowAndColumnInWhateverOrderTheyAreStored() throws IOException, UnreadableTableException {
        ImportTable table = KIND.read(withNumbersLast(workbook()), "");
        assertThat(table.rows()).hasSize(3).isEqualTo(KIND.read(workbook(), "").rows());
        assertThat(table.notes()).contains(LocalisableMessage.of("table.hidden", 1));
    }

    @Test
    void tooManyCellsOutOfOrderAreRefusedWithThatCause() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (HSSFWorkbook workbook = new HSSFWorkbook()) {
            HSSFSheet sheet = workbook.createSheet();
            for (int row = 0; row <= 30_000; row++) {
                sheet.createRow(row).createCell(0).setCellValue("L");
                for (int column = 1; column < 10; column++) {
                    sheet.getRow(row).createCell(column).setCellValue(column);
                }
            }
            workbook.write(file);
        }
        assertThatThrownBy(() -> KIND.read(withNumbersLast(file.toByteArray()), ""))
                .hasMessageContaining("table.binary-unordered");
    }

    /** Moves the records of numbers to the end of the last sheet, which must be the only one that has any. */
    private static byte[] withNumbersLast(byte[] workbook) throws IOException {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        ByteArrayOutputStream numbers = new ByteArrayOutputStream();
        try (POIFSFileSystem from = new POIFSFileSystem(new ByteArrayInputStream(workbook));
                POIFSFileSystem to = new POIFSFileSystem()) {
            byte[] bytes = from.createDocumentInputStream("Workbook").readAllBytes();
            ByteBuffer heads = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
            int at = 0;
            while (at + 4 <= bytes.length) {
                int length = 4 + heads.getShort(at + 2);
                if (heads.getShort(at) == EOFRecord.sid) {
                    numbers.writeTo(records);
                    numbers.reset();
                }
                (heads.getShort(at) == NumberRecord.sid ? numbers : records).write(bytes, at, length);
                at += length;
            }
            to.createDocument(new ByteArrayInputStream(records.toByteArray()), "Workbook");
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            to.writeFilesystem(file);
            return file.toByteArray();
        }
    }
}
