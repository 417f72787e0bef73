package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.measurement.MeasuredText;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MeasurementUnitsRow;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.LocalisableMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of records. Its columns are {@code code}, {@code serial}, {@code certificate}, and one for each characteristic by its name; the unit
 * of a number follows the name: {@code length [mm]}.
 */
record PartRecordFile(ImportTable table) {
    static final int ROWS_MAX = 10_000;
    static final int BYTES_MAX = 4 * 1024 * 1024;

    /** The columns that a list of codes has beside the code. */
    static final Set<String> OF_CODE_LISTS = Set.of("item", "gtin", "digital_link");

    static final int COLUMNS_MAX = 3 + OF_CODE_LISTS.size() + Specification.CHARACTERISTICS_MAX;

    /** Longest header of a column: a characteristic's name and unit, with room for spaces. */
    static final int HEADER_CHARACTERS_MAX = 200;

    private static final List<String> FIELDS = List.of("code", "serial", "certificate");
    /** A characteristic of the same name goes first. Of a field's headers, the first that the file has counts. */
    private static final Map<String, List<ColumnHeaderDictionary>> BY_DICTIONARY = Map.of(
            "lot", List.of(ColumnHeaderDictionary.LOT, ColumnHeaderDictionary.HEAT),
            "serial", List.of(ColumnHeaderDictionary.SERIAL),
            "certificate", List.of(ColumnHeaderDictionary.CERTIFICATE));

    private static final Predicate<String> CHANGES_MEANING = ColumnHeaderDictionary.STATUS
            .or(ColumnHeaderDictionary.REJECTED)
            .or(ColumnHeaderDictionary.SERIAL)
            .or(ColumnHeaderDictionary.LOT)
            .or(ColumnHeaderDictionary.EXPIRES)
            .or(ColumnHeaderDictionary.CERTIFICATE);

    private static final Pattern WITH_UNIT = Pattern.compile("(.*?\\S)\\s*\\[(.+)]");
    private static final ImportTableLimits KIND = new ImportTableLimits(
            BYTES_MAX,
            ROWS_MAX,
            COLUMNS_MAX,
            ColumnHeaderDictionary.CODE.or(ColumnHeaderDictionary.SERIAL).or(ColumnHeaderDictionary.CERTIFICATE),
            cell -> cell.chars().anyMatch(Character::isDigit)
                    && ScannedLabelText.code(cell).isPresent());

    static PartRecordFile read(byte[] bytes) throws UnreadableTableException {
        ImportTable table = MeasurementUnitsRow.intoHeader(KIND.read(bytes));
        ImportTable named = table.withHeader(names(table.header()));
        if (named.header().contains("code") || table.rows().isEmpty()) {
            return of(named);
        }
        int[] withCode = IntStream.range(0, table.header().size())
                .filter(column ->
                        KIND.isKey().test(ImportTable.cell(table.rows().getFirst(), column)))
                .toArray();
        return of(withCode.length == 1 ? renamed(named, Map.of(withCode[0], "code")) : named);
    }

    /** A table whose headers are in our words. */
    static PartRecordFile of(ImportTable table) throws UnreadableTableException {
        List<String> names = table.header();
        if (!names.contains("code")) {
            throw new UnreadableTableException("import.column-missing", "code");
        } else if (table.rows().isEmpty()) {
            throw new UnreadableTableException("table.empty");
        }
        for (int column = 0; column < names.size(); column++) {
            String name = names.get(column);
            if (name.length() > HEADER_CHARACTERS_MAX) {
                throw new UnreadableTableException("table.long-header", column + 1, HEADER_CHARACTERS_MAX);
            }
            for (int other = 0; other < column && !name.isEmpty(); other++) {
                if (withoutUnit(names.get(other)).equals(withoutUnit(name))) {
                    throw new UnreadableTableException("table.column-twice", table.name(other), table.name(column));
                }
            }
        }

        return new PartRecordFile(table);
    }

    /** The file with our words for its columns of lots and serial numbers. */
    PartRecordFile readAs(Specification specification) {
        Map<Integer, String> renamed = new TreeMap<>();
        BY_DICTIONARY.forEach((field, usual) -> {
            int[] columns = usual.stream()
                    .map(one -> columns(one, specification))
                    .filter(found -> found.length > 0)
                    .findFirst()
                    .orElse(new int[0]);
            if (columns.length == 1
                    && header().stream().noneMatch(field::equalsIgnoreCase)
                    && specification.characteristic(field).isEmpty()) {
                renamed.put(columns[0], field);
            }
        });
        return renamed.isEmpty() ? this : new PartRecordFile(renamed(table, renamed));
    }

    private int[] columns(ColumnHeaderDictionary usual, Specification specification) {
        return IntStream.range(0, header().size())
                .filter(column -> usual.test(header().get(column)))
                .filter(column -> specification
                        .characteristic(withoutUnit(header().get(column)))
                        .isEmpty())
                .toArray();
    }

    /** Another word for the code counts only in a file without "code", since it may be the name of a characteristic. */
    private static List<String> names(List<String> header) {
        // a brand's export calls the code "serial", as GS1 does
        Predicate<String> other =
                header.contains("digital_link") ? ColumnHeaderDictionary.SERIAL : ColumnHeaderDictionary.CODE;
        Predicate<String> code = header.stream().anyMatch("code"::equalsIgnoreCase) ? "code"::equalsIgnoreCase : other;
        return header.stream()
                .map(name -> code.test(name)
                        ? "code"
                        : FIELDS.stream()
                                .filter(name::equalsIgnoreCase)
                                .findFirst()
                                .orElse(name))
                .toList();
    }

    private static ImportTable renamed(ImportTable table, Map<Integer, String> names) {
        List<String> header = new ArrayList<>(table.header());
        names.forEach(header::set);
        ImportTable renamed = table.withHeader(header);
        for (int column : names.keySet()) {
            renamed = renamed.with(LocalisableMessage.of("table.read-as", table.name(column), header.get(column)));
        }
        return renamed;
    }

    /** Each header that may matter is a field too, because the check of a record decides what it means. */
    List<ImportField> fields(Optional<Specification> specification) {
        List<SpecificationCharacteristic> characteristics =
                specification.map(Specification::characteristics).orElse(List.of());
        Map<String, BilingualText> labels = new LinkedHashMap<>();
        Stream.of("code", "serial", "lot", "certificate")
                .forEach(id -> labels.put(id, BilingualText.of("table.field." + id)));
        characteristics.forEach(one -> labels.put(
                withUnit(one.name(), one.unit()),
                BilingualText.by(language -> withUnit(one.name(), SpecificationCharacteristic.asDrawn(one.unit())))));
        header().stream()
                .filter(name -> !name.isEmpty())
                .filter(specification.map(this::mayMatter).orElse(name -> true))
                .forEach(name -> labels.putIfAbsent(name, new BilingualText(name, name)));
        return labels.entrySet().stream()
                .map(one -> ImportField.of(one.getKey(), one.getValue(), List.of(one.getKey()::equals)))
                .toList();
    }

    /** While a characteristic has no column, any unknown header may be its mistyped name. */
    private Predicate<String> mayMatter(Specification specification) {
        Predicate<String> specified =
                name -> specification.characteristic(withoutUnit(name)).isPresent();
        return header().stream().filter(specified).count()
                        < specification.characteristics().size()
                ? name -> true
                : specified
                        .or(WITH_UNIT.asMatchPredicate())
                        .or(OF_CODE_LISTS::contains)
                        .or(CHANGES_MEANING);
    }

    static String withUnit(String name, String unit) {
        return unit.isEmpty() ? name : name + " [" + unit + "]";
    }

    private static String withoutUnit(String name) {
        Matcher unit = WITH_UNIT.matcher(name);
        return unit.matches() ? unit.group(1) : name;
    }

    List<String> header() {
        return table.header();
    }

    List<List<String>> rows() {
        return table.rows();
    }

    /** Whether the row has no more cells than the header. */
    boolean isWhole(List<String> row) {
        return row.size() <= header().size();
    }

    String code(List<String> row) {
        return cell(row, "code");
    }

    String gtin(List<String> row) {
        return cell(row, "gtin");
    }

    PartRecordCheck.Typed typed(List<String> row) {
        Map<String, MeasuredText> values = new LinkedHashMap<>();
        for (int i = 0; i < header().size(); i++) {
            String name = header().get(i);
            if (!name.isEmpty() && !FIELDS.contains(name)) {
                Matcher unit = WITH_UNIT.matcher(name);
                boolean has = unit.matches();
                values.put(
                        has ? unit.group(1) : name,
                        MeasuredText.of(ImportTable.cell(row, i), has ? unit.group(2) : ""));
            }
        }
        return new PartRecordCheck.Typed(cell(row, "serial"), cell(row, "certificate"), values);
    }

    private String cell(List<String> row, String column) {
        return ImportTable.cell(row, header().indexOf(column));
    }
}
