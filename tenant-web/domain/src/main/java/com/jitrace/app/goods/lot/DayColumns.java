package com.jitrace.app.goods.lot;

import com.jitrace.app.organisation.importing.FileCheck;
import com.jitrace.app.table.ColumnHeader;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.FieldFile;
import com.jitrace.app.table.FieldFile.FieldRow;
import com.jitrace.app.table.FileField;
import com.jitrace.app.text.Sentence;
import com.jitrace.app.text.WrittenDay;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns with the days of a lot, in any file that names lots. */
public final class DayColumns {
    public static final List<FileField> FIELDS = List.of(
            FileField.of(LotForm.MADE, ColumnHeader.MADE),
            FileField.of(LotForm.EXPIRES, ColumnHeader.EXPIRES),
            FileField.of(LotForm.BEST_BEFORE, ColumnHeader.BEST_BEFORE));

    private static final Pattern SIX_DIGITS = Pattern.compile("[0-9]{4}(?!00)[0-9]{2}");

    private final UnaryOperator<String> inOrder;

    public DayColumns(FileCheck check) {
        inOrder = WrittenDay.inTheOrderOf(cells(check.file()));
        // some packs print the day first
        cells(check.file())
                .filter(SIX_DIGITS.asMatchPredicate())
                .limit(1)
                .forEach(cell -> WrittenDay.meanings(cell)
                        .forEach(day -> check.note(Sentence.of("lots.six-digits", cell, day.last()))));
    }

    private static Stream<String> cells(FieldFile file) {
        return FIELDS.stream()
                .flatMap(field -> file.table().cells(file.column(field.id())))
                .distinct();
    }

    /** By field, without the empty cells. */
    Map<String, String> of(FieldRow row) {
        return FIELDS.stream()
                .map(FileField::id)
                .filter(field -> !row.text(field).isEmpty())
                .collect(Collectors.toMap(field -> field, field -> inOrder.apply(row.text(field))));
    }

    /** What cannot be read goes to {@code faults}. */
    public LotDays days(FieldRow row, Consumer<FieldFault> faults) {
        return new LotForm("", "", of(row)).over(LotDays.NONE, faults);
    }
}
