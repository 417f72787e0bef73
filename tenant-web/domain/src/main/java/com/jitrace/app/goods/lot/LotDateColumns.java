package com.jitrace.app.goods.lot;

import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.DayParser;
import com.jitrace.app.text.LocalisableMessage;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns with the days of a lot, in any file that names lots. */
public final class LotDateColumns {
    public static final List<ImportField> FIELDS = List.of(
            ImportField.of(LotForm.MADE, ColumnHeaderDictionary.MADE),
            ImportField.of(LotForm.EXPIRES, ColumnHeaderDictionary.EXPIRES),
            ImportField.of(LotForm.BEST_BEFORE, ColumnHeaderDictionary.BEST_BEFORE));

    private static final Pattern SIX_DIGITS = Pattern.compile("[0-9]{4}(?!00)[0-9]{2}");

    private final UnaryOperator<String> inOrder;

    public LotDateColumns(ImportFileCheck check) {
        inOrder = DayParser.inTheOrderOf(cells(check.file()));
        // some packs print the day first
        cells(check.file())
                .filter(SIX_DIGITS.asMatchPredicate())
                .limit(1)
                .forEach(cell -> DayParser.meanings(cell)
                        .forEach(day -> check.note(LocalisableMessage.of("lots.six-digits", cell, day.last()))));
    }

    private static Stream<String> cells(MappedTable file) {
        return FIELDS.stream()
                .flatMap(field -> file.table().cells(file.column(field.id())))
                .distinct();
    }

    /** By field, without the empty cells. */
    Map<String, String> of(FieldRow row) {
        return FIELDS.stream()
                .map(ImportField::id)
                .filter(field -> !row.text(field).isEmpty())
                .collect(Collectors.toMap(field -> field, field -> inOrder.apply(row.text(field))));
    }

    /** What cannot be read goes to {@code faults}. */
    public LotDates days(FieldRow row, Consumer<FieldFault> faults) {
        return new LotForm("", "", of(row)).over(LotDates.NONE, faults);
    }
}
