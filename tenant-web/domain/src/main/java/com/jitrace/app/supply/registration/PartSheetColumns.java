package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotDateColumns;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.measurement.MeasuredHeader;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.table.CellValueKind;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.CsvLineWriter;
import com.jitrace.app.table.HeadingRowFilter;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MeasurementUnitsRow;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The columns of a sheet of parts: of a file whose rows have codes, and of a supplier's own sheet, whose rows get them. */
public final class PartSheetColumns {
    static final int ROWS_MAX = 10_000;
    static final int WITH_CODES_BYTES_MAX = 4 << 20;

    static final String CODE = "code";
    static final String GTIN = "gtin";
    static final String SERIAL = "serial";
    static final String LOT = "lot";
    static final String HEAT = "heat";
    static final String QUANTITY = "quantity";
    static final String BOX = "box";
    static final String CERTIFICATE = "certificate";

    static final Predicate<String> COUNTS_PIECES = header -> ColumnHeaderDictionary.QUANTITY
            .or(ColumnHeaderDictionary.MOVED_QUANTITY)
            .test(MeasuredHeader.of(header).name());

    private static final int COLUMNS_MAX = Specification.CHARACTERISTICS_MAX + 60;

    /** A list of codes has it beside the code. */
    private static final String LINK = "digital_link";

    private static final List<ImportField> OF_LOTS = Stream.concat(
                    Stream.of(
                            ImportField.of(LOT, ColumnHeaderDictionary.LOT),
                            ImportField.of(HEAT, ColumnHeaderDictionary.HEAT)),
                    LotDateColumns.FIELDS.stream())
            .toList();

    private static final List<ImportField> OF_BOXES = List.of(
            ImportField.of(QUANTITY, ColumnHeaderDictionary.QUANTITY)
                    .orCalled(header -> ColumnHeaderDictionary.QUANTITY.test(
                            MeasuredHeader.of(header).name()))
                    .orCalled(COUNTS_PIECES),
            ImportField.of(
                            BOX,
                            BilingualText.of("table.field.box-number"),
                            List.of(ColumnHeaderDictionary.BOX_NUMBER, ColumnHeaderDictionary.CASE))
                    .holding(CellValueKind.REFERENCE));

    private PartSheetColumns() {}

    /** Reads a file whose rows have codes, and names their column "code". */
    static ImportTable readWithCodes(byte[] bytes, String codePage) throws UnreadableTableException {
        Predicate<String> isCode = cell -> cell.chars().anyMatch(Character::isDigit)
                && ScannedLabelText.code(cell).isPresent();
        Predicate<String> isColumn =
                ColumnHeaderDictionary.CODE.or(isCalled(withCodes(List.of(), List.of(), TracingMode.LOT)));
        ImportTable table = read(bytes, codePage, WITH_CODES_BYTES_MAX, isColumn, isCode);
        List<String> header = new ArrayList<>(table.header());
        // a brand's export calls the code "serial", as GS1 does
        Predicate<String> otherWord =
                header.contains(LINK) ? ColumnHeaderDictionary.SERIAL : ColumnHeaderDictionary.CODE;
        Predicate<String> named = header.stream().anyMatch(CODE::equalsIgnoreCase) ? CODE::equalsIgnoreCase : otherWord;
        header.replaceAll(name -> named.test(name) ? CODE : name);
        if (header.contains(CODE) || table.rows().isEmpty()) {
            return table.withHeader(header);
        }
        int[] withCode = IntStream.range(0, header.size())
                .filter(column -> isCode.test(ImportTable.cell(table.rows().getFirst(), column)))
                .toArray();
        if (withCode.length != 1) {
            throw new UnreadableTableException("import.column-missing", CODE);
        }
        header.set(withCode[0], CODE);
        return table.withHeader(header).with(LocalisableMessage.of("table.read-as", table.name(withCode[0]), CODE));
    }

    static ImportTable readWithoutCodes(byte[] bytes, String codePage, SupplierSheetTarget target)
            throws UnreadableTableException {
        return read(bytes, codePage, ImportTableLimits.BYTES_MAX, isCalled(withoutCodes(target)), cell -> false);
    }

    private static Predicate<String> isCalled(List<ImportField> fields) {
        return header -> fields.stream().anyMatch(field -> field.isCalled(header));
    }

    private static ImportTable read(
            byte[] bytes, String codePage, int bytesMax, Predicate<String> isColumn, Predicate<String> isKey)
            throws UnreadableTableException {
        return HeadingRowFilter.apply(MeasurementUnitsRow.intoHeader(
                new ImportTableLimits(bytesMax, ROWS_MAX, COLUMNS_MAX, isColumn, isKey, COUNTS_PIECES)
                        .read(bytes, codePage)));
    }

    /** A code stands for one piece, unless the part is traced by lot. The columns of a list of codes may stay in the file. */
    static List<ImportField> withCodes(
            List<String> header, List<SpecificationCharacteristic> characteristics, TracingMode tracing) {
        return distinct(
                List.of(ImportField.of(CODE, BilingualText.of("table.field.code"), List.of(CODE::equals))
                        .required()),
                characteristics.stream().map(one -> field(one, characteristics)).toList(),
                Stream.of("item", GTIN, LINK)
                        .filter(header::contains)
                        .map(name -> ImportField.of(name, new BilingualText(name, name), List.of(name::equals)))
                        .toList(),
                List.of(
                        ImportField.of(SERIAL, ColumnHeaderDictionary.SERIAL).holding(CellValueKind.REFERENCE),
                        ImportField.of(CERTIFICATE, ColumnHeaderDictionary.CERTIFICATE)),
                OF_LOTS,
                tracing == TracingMode.LOT ? OF_BOXES : List.of());
    }

    static List<ImportField> withoutCodes(SupplierSheetTarget target) {
        List<SpecificationCharacteristic> characteristics =
                target.specification().characteristics();
        ImportField serial = ImportField.of(SERIAL, ColumnHeaderDictionary.SERIAL, ColumnHeaderDictionary.OTHER_CODE);
        return distinct(
                characteristics.stream()
                        .map(one ->
                                one.required() ? field(one, characteristics).required() : field(one, characteristics))
                        .toList(),
                List.of(
                        target.allotment().hasMarks()
                                ? serial.orCalled(ColumnHeaderDictionary.CODE)
                                        .holding(CellValueKind.NEW_IDENTIFIER)
                                        .required()
                                : serial.holding(CellValueKind.REFERENCE),
                        ImportField.of(CERTIFICATE, ColumnHeaderDictionary.CERTIFICATE, ColumnHeaderDictionary.FILE)),
                OF_LOTS,
                OF_BOXES);
    }

    /** A characteristic comes before our own field of the same name. */
    @SafeVarargs
    private static List<ImportField> distinct(List<ImportField>... groups) {
        Map<String, ImportField> fields = new LinkedHashMap<>();
        for (List<ImportField> group : groups) {
            group.forEach(field -> fields.putIfAbsent(field.id(), field));
        }
        return List.copyOf(fields.values());
    }

    /** A drawing can have both "D" and "d", so another spelling counts only if it is not the name of another characteristic. */
    private static ImportField field(SpecificationCharacteristic one, List<SpecificationCharacteristic> all) {
        Predicate<String> ofOther = name -> all.stream()
                .anyMatch(other -> !other.equals(one) && other.name().equals(name));
        return ImportField.of(
                id(one),
                BilingualText.by(language -> withUnit(one.name(), SpecificationCharacteristic.asDrawn(one.unit()))),
                List.of(header -> {
                    String name = MeasuredHeader.of(header).name();
                    boolean alike = name.equals(one.name())
                            || (MeasuredHeader.names(header, one.name()) && !ofOther.test(name));
                    return header.equals(one.name()) || (alike && !ofOther.test(header));
                }));
    }

    /** That of its field, which is also its header in a template. */
    static String id(SpecificationCharacteristic one) {
        return withUnit(one.name(), one.unit());
    }

    private static String withUnit(String name, String unit) {
        return unit.isEmpty() ? name : name + " [" + unit + "]";
    }

    /** An empty sheet as CSV, with a column for each characteristic. A supplier that draws codes has a column for them. */
    public static byte[] template(Specification specification, boolean withCodes, Texts texts) {
        List<String> own = withCodes
                ? List.of(CODE, SERIAL, LOT, HEAT, LotForm.MADE, LotForm.EXPIRES, CERTIFICATE)
                : List.of(SERIAL, LOT, HEAT, BOX, QUANTITY, LotForm.MADE, LotForm.EXPIRES, CERTIFICATE);
        List<String> header = Stream.concat(
                        own.stream()
                                .map(id -> texts.language().equals(Language.ENGLISH)
                                        ? id
                                        : texts.say("table.field." + (id.equals(BOX) ? "box-number" : id))),
                        specification.characteristics().stream().map(PartSheetColumns::id))
                .distinct()
                .toList();
        // Excel takes a file without this mark for one in the system's code page
        return ("\ufeff" + CsvLineWriter.of(header)).getBytes(StandardCharsets.UTF_8);
    }
}
