package com.jitrace.app.web.console.list;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.table.SpreadsheetOutputFormat;
import jakarta.el.ExpressionFactory;
import jakarta.el.StandardELContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.junit.jupiter.api.Test;

class ListReaderTest {
    private static final List<Object> NINE = List.of("Cuvée 9", 100);
    private static final List<Object> TEN = List.of("cuvée 10", 20);
    private static final List<Object> FORMULA = List.of("=1+1", 3);

    private final ExpressionFactory factory = ExpressionFactory.newInstance();
    private final StandardELContext context = new StandardELContext(factory);
    private final ListReader reader = new ListReader(
            context,
            List.of(TEN, FORMULA, NINE),
            List.of(
                    column("name", ColumnValue.Type.TEXT, "#{row[0]}"),
                    column("items", ColumnValue.Type.NUMBER, "#{row[1]}")),
            Locale.ENGLISH,
            ZoneOffset.UTC);

    private ColumnValue column(String name, ColumnValue.Type type, String value) {
        return new ColumnValue(name, name, type, factory.createValueExpression(context, value, Object.class));
    }

    @Test
    void textsAreFoundWithoutAccentsAndSortedAsPeopleCount() {
        assertThat(reader.read(new ListQuery("CUVEE", "name", false, 1, 50)).rows())
                .isEqualTo(List.of(NINE, TEN));
    }

    @Test
    void numbersAreSortedBeforeThePageIsCut() {
        assertThat(reader.read(new ListQuery("", "items", true, 1, 2)).rows()).isEqualTo(List.of(NINE, TEN));
    }

    @Test
    void aLongWorkbookHasEachRowAndKeepsTextAsText() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        reader.export(
                file,
                SpreadsheetOutputFormat.XLSX,
                List.of("name", "items"),
                Collections.nCopies(2_001, FORMULA).stream());

        try (ReadableWorkbook book = new ReadableWorkbook(new ByteArrayInputStream(file.toByteArray()))) {
            assertThat(book.getFirstSheet().read().stream().skip(1))
                    .hasSize(2_001)
                    .allSatisfy(row -> {
                        assertThat(row.stream().map(Cell::getType)).containsExactly(CellType.STRING, CellType.NUMBER);
                        assertThat(row.getCellText(0)).isEqualTo("=1+1");
                    });
        }
    }
}
