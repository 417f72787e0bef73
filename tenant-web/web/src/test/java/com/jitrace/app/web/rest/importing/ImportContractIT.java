package com.jitrace.app.web.rest.importing;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.table.CellValueKind;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.SpreadsheetOutputFormat;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.console.list.TestListExport;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** What each import owes to the values of a file. An importer joins by its sample in {@link ImportSamples}, and fails here without one. */
class ImportContractIT {
    private static final TestApplication APPLICATION = TestApplication.running();

    /** For each mark, columns that give it to the second row: the header, and the cells of both rows. */
    private static final Map<VoidedRowMark, List<String>> MARKS = Map.ofEntries(
            entry(
                    VoidedRowMark.VOIDED,
                    List.of("作废状态|未作废|已作废", "Remark||VOID - wrong address", "是否有效|是|否", "备注|不可作废|1月3日作废")),
            entry(VoidedRowMark.CANCELLED, List.of("Cancelled at||2026-03-01 10:00")),
            entry(VoidedRowMark.WITHDRAWN, List.of("Active|TRUE|FALSE")),
            entry(VoidedRowMark.REJECTED, List.of("QA|合格|不合格")),
            entry(VoidedRowMark.RETURNED, List.of("业务类别|销售出库|销售退货")),
            entry(VoidedRowMark.USED, List.of("Times Used|0|1", "核销时间||2026-03-01")),
            entry(VoidedRowMark.EXPIRED, List.of("Is expired|N|Y")),
            entry(VoidedRowMark.OVERDUE, List.of("End|2099-01-01 00:00:00 -0400|2020-01-01 00:00:00 -0400")),
            entry(VoidedRowMark.NEGATIVE, List.of("实发数量|1|-1", "Amount|9.90|(9.90)")),
            entry(VoidedRowMark.MANY, List.of("Qty|1|3")),
            entry(VoidedRowMark.UNKNOWN_STATUS, List.of("Order status|OK|on hold")));

    @TestFactory
    Stream<DynamicNode> eachImporter() {
        return APPLICATION.the(BeanManager.class).createInstance().select(Importer.class, Any.Literal.INSTANCE).stream()
                .sorted(Comparator.comparing(Importer::kind))
                .map(importer -> dynamicContainer(
                        importer.kind(), Stream.of(importer).map(Contract::new).flatMap(Contract::tests)));
    }

    private static final class Contract {
        private final Importer importer;
        private final ImportSample sample;
        private final ImportFileCheck plain;

        Contract(Importer importer) {
            this.importer = importer;
            this.sample = ImportSamples.of(importer.kind())
                    .orElseThrow(() -> new AssertionError("Add a sample of " + importer.kind() + " to ImportSamples."));
            this.plain = check(sample.rows());
        }

        Stream<DynamicTest> tests() {
            assertThat(plain.faults()).as(importer.kind()).isEmpty();
            assertThat(plain.rowsToRecord()).as(importer.kind()).isEqualTo(2);
            return Stream.of(
                    dynamicTest("each format reads the same", this::formats),
                    dynamicTest("totals, repeated headers and footers are left out", this::reportRows),
                    dynamicTest("identifiers are read without widths and guards", this::spellings),
                    dynamicTest("a damaged identifier, or one that stands for many, is not recorded", this::damages),
                    dynamicTest("an identifier that is written as an amount is not taken silently", this::amounts),
                    dynamicTest("row numbers do not take the place of a better column", this::rivals),
                    dynamicTest("a row that does not count needs an answer", this::marks),
                    dynamicTest("what is exported comes back", this::exports));
        }

        private void formats() {
            assertAsPlain(check(TestSheets.binaryWorkbook(sample.rows()), NamedColumnChoices.NONE), "XLS");
            for (SpreadsheetOutputFormat format : SpreadsheetOutputFormat.values()) {
                assertAsPlain(check(TestSheets.written(format, sample.rows()), NamedColumnChoices.NONE), format);
            }
        }

        private void reportRows() {
            List<List<String>> rows = sample.rows();
            List<List<String>> report = List.of(
                    rows.get(0), rows.get(1), line("Subtotal"), rows.get(0), rows.get(2), line("合  计"), line("制表人：王芳"));
            assertAsPlain(check(report), "report");
        }

        private List<String> line(String first) {
            List<String> cells =
                    new ArrayList<>(Collections.nCopies(sample.rows().getFirst().size(), ""));
            cells.set(0, first);
            return cells;
        }

        private void spellings() {
            for (int column :
                    columns(CellValueKind.NEW_IDENTIFIER, CellValueKind.IDENTIFIER, CellValueKind.REFERENCE)) {
                assertAsPlain(check(changed(column, (row, cell) -> cell.isEmpty() ? "" : "'" + cell)), column);
            }
            for (int column : columns(
                    CellValueKind.NEW_IDENTIFIER,
                    CellValueKind.IDENTIFIER,
                    CellValueKind.REFERENCE,
                    CellValueKind.CODE)) {
                assertAsPlain(check(changed(column, (row, cell) -> inFullWidth(cell))), column);
            }
        }

        private void damages() {
            for (int column : columns(
                    CellValueKind.NEW_IDENTIFIER,
                    CellValueKind.IDENTIFIER,
                    CellValueKind.REFERENCE,
                    CellValueKind.CODE)) {
                for (String cell : List.of("8.61357E+19", "86135729044183600000")) {
                    List<List<String>> rows = changed(column, (row, old) -> row == 2 ? cell : old);
                    ImportFileCheck check =
                            check(TestSheets.binaryWorkbook(rows, "[0-9]{20}"), NamedColumnChoices.NONE);
                    assertThat(check.shown().toString()).as("column " + column).doesNotContain("61357");
                    assertThat(check.isGood() && check.notes().equals(plain.notes()))
                            .isFalse();
                }
            }
            for (int column : columns(CellValueKind.NEW_IDENTIFIER, CellValueKind.IDENTIFIER, CellValueKind.CODE)) {
                assertThat(check(changed(column, (row, cell) -> row == 2 ? "A1001, A1002" : cell))
                                .faultyRows())
                        .as("column " + column)
                        .contains(2);
            }
        }

        private void amounts() {
            for (int column :
                    columns(CellValueKind.NEW_IDENTIFIER, CellValueKind.IDENTIFIER, CellValueKind.REFERENCE)) {
                for (String cell : List.of("814711.0", "814,711")) {
                    ImportFileCheck check = check(changed(column, (row, old) -> row == 2 ? cell : old));
                    assertThat(check.isGood() && check.notes().equals(plain.notes()))
                            .as("%s in column %d", cell, column)
                            .isFalse();
                }
            }
        }

        private void rivals() {
            for (int column :
                    columns(CellValueKind.NEW_IDENTIFIER, CellValueKind.CODE, CellValueKind.DAY, CellValueKind.PLACE)) {
                List<List<String>> rows = changed(column, (row, cell) -> String.valueOf(row));
                ImportFileCheck check = check(with(
                        rows,
                        List.of(
                                field(column).label().chinese(),
                                sample.rows().get(1).get(column),
                                sample.rows().get(2).get(column))));
                if (check.isGood()) {
                    assertAsPlain(check, column);
                }
            }
        }

        private void marks() {
            Set<VoidedRowMark> marks = importer.marks(plain.file(), sample.options());
            assertThat(marks).containsAnyOf(VoidedRowMark.VOIDED, VoidedRowMark.NEGATIVE);
            for (String marking : marks.stream()
                    .flatMap(mark -> Objects.requireNonNull(MARKS.get(mark)).stream())
                    .toList()) {
                List<String> column = List.of(marking.split("\\|", -1));
                byte[] file = TestSheets.written(SpreadsheetOutputFormat.CSV, with(sample.rows(), column));
                ImportFileCheck check = check(file, NamedColumnChoices.NONE);
                assertThat(check.isGood()).as(marking).isFalse();
                if (check.file().fieldOf(sample.rows().getFirst().size()).isEmpty()) {
                    assertAnswered(check, file, List.of(column.getFirst()));
                }
            }
        }

        private void assertAnswered(ImportFileCheck asked, byte[] file, List<String> header) {
            assertThat(asked.faults())
                    .singleElement()
                    .satisfies(fault ->
                            assertThat(fault.in(Texts.in(Language.ENGLISH))).contains("ignore=" + header.getFirst()));
            assertAsPlain(check(file, new NamedColumnChoices(List.of(), header, List.of(), List.of(), "")), header);
            ImportFileCheck skipped = check(file, new NamedColumnChoices(List.of(), List.of(), List.of(), header, ""));
            assertThat(changes(skipped))
                    .as(header.getFirst())
                    .isEqualTo(changes(plain).subList(0, 1));
        }

        /** Exports write the fields' labels as headers. A list's own export is taken from the console's page. */
        private void exports() {
            for (Language language : Language.CONSOLE) {
                List<List<String>> rows = new ArrayList<>(sample.rows());
                rows.set(
                        0,
                        IntStream.range(0, rows.getFirst().size())
                                .mapToObj(column -> field(column).label().in(language))
                                .toList());
                assertAsPlain(check(rows), rows.getFirst());
            }
            sample.list().ifPresent(list -> {
                assertThat(asSender(() -> APPLICATION
                                        .the(DirectImportService.class)
                                        .take(
                                                request(NamedColumnChoices.NONE),
                                                TestSheets.written(SpreadsheetOutputFormat.CSV, sample.rows()),
                                                2))
                                .outcome())
                        .isInstanceOf(SaveResult.Stored.class);
                APPLICATION.settleAndPublish();
                Language.CONSOLE.forEach(language -> Stream.of(SpreadsheetOutputFormat.values())
                        .forEach(format -> {
                            ImportFileCheck back = check(
                                    asSender(() -> TestListExport.of(list.facelet(), list.id(), language, format)),
                                    NamedColumnChoices.NONE);
                            assertThat(back.faults())
                                    .as(language + " " + format)
                                    .isEmpty();
                            assertThat(changes(back))
                                    .as(language + " " + format)
                                    .isEmpty();
                            assertThat(back.count(RowEffect.KEEP)).isGreaterThanOrEqualTo(2);
                        }));
            });
        }

        private ImportField field(int column) {
            return plain.file().fields().stream()
                    .filter(field -> plain.file().column(field.id()) == column)
                    .findFirst()
                    .orElseThrow();
        }

        private List<Integer> columns(CellValueKind... kinds) {
            return plain.file().columns().values().stream()
                    .filter(column -> List.of(kinds).contains(plain.file().kindOf(field(column))))
                    .toList();
        }

        /** @param cells by the number of the row, from 1, and the sample's cell */
        private List<List<String>> changed(int column, BiFunction<Integer, String, String> cells) {
            List<List<String>> rows =
                    sample.rows().stream().<List<String>>map(ArrayList::new).toList();
            IntStream.range(1, rows.size())
                    .forEach(row -> rows.get(row)
                            .set(column, cells.apply(row, rows.get(row).get(column))));
            return rows;
        }

        private void assertAsPlain(ImportFileCheck check, Object variant) {
            assertThat(check.faults()).as("%s", variant).isEmpty();
            assertThat(changes(check)).as("%s", variant).isEqualTo(changes(plain));
        }

        private ImportFileCheck check(List<List<String>> rows) {
            return check(TestSheets.written(SpreadsheetOutputFormat.CSV, rows), NamedColumnChoices.NONE);
        }

        private ImportFileCheck check(byte[] file, NamedColumnChoices choices) {
            return asSender(() -> APPLICATION
                    .the(DirectImportService.class)
                    .dryRun(request(choices), file, new ImportFileCheck.Window(0, 100)));
        }

        private DirectImportService.FileRequest request(NamedColumnChoices choices) {
            return new DirectImportService.FileRequest(importer.kind(), sample.options(), choices);
        }

        private <T> T asSender(Supplier<T> work) {
            return sample.sender().as(sample.role(), work);
        }
    }

    private static List<ImportRowChange> changes(ImportFileCheck check) {
        return check.shown().stream()
                .filter(row -> row.effect() == RowEffect.ADD || row.effect() == RowEffect.CHANGE)
                .map(ImportFileCheck.ShownRow::change)
                .toList();
    }

    private static List<List<String>> with(List<List<String>> rows, List<String> column) {
        return IntStream.range(0, rows.size())
                .mapToObj(row -> Stream.concat(rows.get(row).stream(), Stream.of(column.get(row)))
                        .toList())
                .toList();
    }

    private static String inFullWidth(String cell) {
        return cell.chars().mapToObj(c -> Character.toString(c - '!' + '！')).collect(Collectors.joining());
    }
}
