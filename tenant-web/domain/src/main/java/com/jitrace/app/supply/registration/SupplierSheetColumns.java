package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.lot.LotDateColumns;
import com.jitrace.app.measurement.MeasuredHeader;
import com.jitrace.app.measurement.MeasuredText;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.table.CellValueKind;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.CsvLineWriter;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The columns of a supplier's own sheet. Any others are left out. */
public final class SupplierSheetColumns {
    static final String SERIAL = "serial";
    static final String LOT = "lot";
    static final String HEAT = "heat";
    static final String CERTIFICATE = "certificate";
    static final String QUANTITY = "quantity";

    private SupplierSheetColumns() {}

    static List<ImportField> fields(SupplierSheetTarget target) {
        Map<String, ImportField> fields = new LinkedHashMap<>();
        for (SpecificationCharacteristic one : target.specification().characteristics()) {
            ImportField field = ImportField.of(
                    id(one),
                    BilingualText.by(language -> title(one)),
                    List.of(ImportField.spelled(one.name())
                            .or(header -> ImportField.spelled(one.name())
                                    .test(MeasuredHeader.of(header).name()))));
            fields.put(field.id(), one.required() ? field.required() : field);
        }
        Stream.of(
                        target.allotment().hasMarks()
                                ? ImportField.of(
                                                SERIAL,
                                                ColumnHeaderDictionary.SERIAL,
                                                ColumnHeaderDictionary.OTHER_CODE,
                                                ColumnHeaderDictionary.CODE)
                                        .holding(CellValueKind.NEW_IDENTIFIER)
                                        .required()
                                : ImportField.of(
                                                SERIAL,
                                                ColumnHeaderDictionary.SERIAL,
                                                ColumnHeaderDictionary.OTHER_CODE)
                                        .holding(CellValueKind.REFERENCE),
                        ImportField.of(LOT, ColumnHeaderDictionary.LOT),
                        ImportField.of(HEAT, ColumnHeaderDictionary.HEAT),
                        ImportField.of(CERTIFICATE, ColumnHeaderDictionary.CERTIFICATE, ColumnHeaderDictionary.FILE),
                        ImportField.of(
                                QUANTITY, ColumnHeaderDictionary.QUANTITY, ColumnHeaderDictionary.MOVED_QUANTITY))
                .forEach(field -> fields.putIfAbsent(field.id(), field));
        LotDateColumns.FIELDS.forEach(field -> fields.putIfAbsent(field.id(), field));
        return List.copyOf(fields.values());
    }

    /** A column without a unit in its header has that of the specification. */
    static MeasuredText cell(FieldRow row, SpecificationCharacteristic characteristic) {
        return MeasuredText.of(
                row.text(id(characteristic)),
                MeasuredHeader.unit(row.file().header(id(characteristic)), characteristic.name()));
    }

    /** An empty sheet as CSV, with a column for each characteristic. A supplier that draws codes has a column for them. */
    public static byte[] template(Specification specification, boolean withCodes, Texts texts) {
        List<String> header = Stream.concat(
                        Stream.of("code", SERIAL, LOT, CERTIFICATE)
                                .skip(withCodes ? 0 : 1)
                                .map(id -> texts.language().equals(Language.ENGLISH)
                                        ? id
                                        : texts.say("table.field." + id)),
                        specification.characteristics().stream().map(SupplierSheetColumns::id))
                .toList();
        // Excel takes a file without this mark for one in the system's code page
        return ("\ufeff" + CsvLineWriter.of(header)).getBytes(StandardCharsets.UTF_8);
    }

    private static String id(SpecificationCharacteristic one) {
        return PartRecordFile.withUnit(one.name(), one.unit());
    }

    private static String title(SpecificationCharacteristic one) {
        return PartRecordFile.withUnit(one.name(), SpecificationCharacteristic.asDrawn(one.unit()));
    }
}
