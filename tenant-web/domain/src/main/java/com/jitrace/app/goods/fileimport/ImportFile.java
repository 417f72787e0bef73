package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.selection.SelectedItems;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.TableKind;
import com.jitrace.app.table.UnreadableTable;
import com.jitrace.app.text.Spelling;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of movements, and the column of each field.
 *
 * @param zone of the times that name none
 */
public record ImportFile(Table table, Map<Field, Integer> columns, ZoneId zone) {
    public static final int ROWS_MAX = 10_000;
    public static final int BYTES_MAX = 2 * 1024 * 1024;
    public static final int COLUMNS_MAX = 30;

    static final TableKind KIND = new TableKind(
            BYTES_MAX,
            ROWS_MAX,
            COLUMNS_MAX,
            name -> Arrays.stream(Field.values()).anyMatch(field -> !field.isNumber() && field.isCalled(name)),
            ImportFile::namesGoods);

    /** The fields, each with the folded header names by which its column is recognised. */
    public enum Field {
        CODE(
                "code serial link url item label 编码 码",
                "codes itemcode qrcode serialnumber digitallink seriennummer codigo codice 追溯码 防伪码 序列号 sscc"),
        REGION("region iso31662 state province 地区 省", "regioncode bundesland kanton regione provincia 省份"),
        CITY("city town 城市", "ort stadt ville ciudad citta 市"),
        AT(
                "at time date datetime timestamp when 时间 日期",
                "datesold soldon soldat saledate datum verkaufsdatum zeit uhrzeit zeitpunkt heure fecha hora 销售日期 销售时间"),
        TO("to addressee party receiver 收货方", "partner recipient shipto empfanger destinataire destinatario"),
        INTO("into pallet case 装入 箱 托盘", "packinto palette karton"),
        LOT(
                "lot 批号",
                "lotno lotnumber charge chargennummer los losnummer lote lotto 生产批号 批次 批次号 batchno batchnumber batch"),
        STEP("step 步骤", "businessstep schritt etape paso"),
        ORDER("order 订单号", "orderno ordernumber po ponumber purchaseorder bestellnummer auftragsnummer 订单编号 采购单号"),
        DESPATCH(
                "despatch 发货单号",
                "despatchno despatchnumber dispatch dispatchno dispatchnumber deliverynote deliveryno deliverynumber asn lieferschein lieferscheinnummer 送货单号 出库单号");

        private final List<String> names;
        private final List<String> synonyms;

        Field(String names, String synonyms) {
            this.names = List.of(names.split(" "));
            this.synonyms = List.of(synonyms.split(" "));
        }

        private boolean isCalled(String header) {
            String name = Spelling.fold(header);
            return names.contains(name) || synonyms.contains(name);
        }

        /** An order or despatch number; it never decides whether a file is taken, and may appear in a title above the header. */
        public boolean isNumber() {
            return this == ORDER || this == DESPATCH;
        }

        /** Whether files of this act have the field. */
        public boolean isOf(String act) {
            return switch (this) {
                case TO, ORDER, DESPATCH -> act.equals("ship");
                case INTO -> act.equals("pack");
                case STEP -> act.equals("step");
                case LOT -> act.equals("release");
                default -> true;
            };
        }

        public String written() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** By its own name, or by a header that means it. */
        public static Optional<Field> named(String name) {
            return Arrays.stream(values()).filter(field -> field.isCalled(name)).findFirst();
        }
    }

    public ImportFile {
        columns = Map.copyOf(columns);
    }

    /** Reads a file and finds the columns by their names. */
    static ImportFile read(byte[] bytes, ZoneId zone) throws UnreadableTable {
        Table table = KIND.read(bytes);
        if (table.rows().isEmpty()) {
            throw new UnreadableTable("table.empty");
        }
        if (table.rows().stream()
                        .flatMap(List::stream)
                        .mapToLong(String::length)
                        .sum()
                > BYTES_MAX) {
            throw KIND.tooLarge();
        }
        Map<Field, Integer> columns = new EnumMap<>(Field.class);
        for (Field field : Field.values()) {
            // lists of codes have a running number called "item", and tills write day and time apart
            Predicate<String> fits = switch (field) {
                case CODE -> ImportFile::namesGoods;
                case AT -> cell -> !cell.isEmpty() && !isTimeOfDay(cell);
                default -> cell -> !cell.isEmpty();
            };
            called(table, field)
                    .filter(column -> table.rows().stream().anyMatch(row -> fits.test(Table.cell(row, column))))
                    .findFirst()
                    .or(() -> called(table, field).findFirst())
                    .ifPresent(column -> columns.put(field, column));
        }
        table.refuseNotComputed(column ->
                columns.entrySet().stream().anyMatch(one -> !one.getKey().isNumber() && one.getValue() == column));
        table.refuseErrors(column -> column == columns.getOrDefault(Field.CITY, -1));
        return new ImportFile(table, columns, zone);
    }

    private static Stream<Integer> called(Table table, Field field) {
        return Stream.of(field.names, field.synonyms)
                .flatMap(names -> IntStream.range(0, table.header().size())
                        .filter(column ->
                                names.contains(Spelling.fold(table.header().get(column))))
                        .boxed());
    }

    /** One in 32 headers of twenty letters has the form of a code, but has no digit. */
    private static boolean namesGoods(String cell) {
        return cell.chars().anyMatch(Character::isDigit)
                && (LabelText.code(cell).isPresent() || SelectedItems.isUnit(cell));
    }

    private static boolean isTimeOfDay(String cell) {
        return cell.indexOf(':') == 1 || cell.indexOf(':') == 2;
    }

    /** The column with the times of day, if the file has one beside that of the days; else -1. */
    int timeOfDayColumn() {
        return called(table, Field.AT)
                .filter(column -> columns.containsKey(Field.AT)
                        && !columns.containsValue(column)
                        && rows().stream().anyMatch(row -> isTimeOfDay(Table.cell(row, column))))
                .findFirst()
                .orElse(-1);
    }

    public List<String> header() {
        return table.header();
    }

    public List<List<String>> rows() {
        return table.rows();
    }

    ImportFile with(Map<Field, Integer> chosen) {
        return new ImportFile(table, chosen, zone);
    }

    /** The header of the field's column, or "". */
    String column(Field field) {
        return Table.cell(header(), columns.getOrDefault(field, -1));
    }

    /** The value of a field in a row, or "". */
    String value(List<String> row, Field field) {
        return Table.cell(row, columns.getOrDefault(field, -1));
    }

    /** The order and despatch numbers of a row, as far as they can be used. */
    DespatchAdvice advice(List<String> row) {
        String order = value(row, Field.ORDER);
        String despatch = value(row, Field.DESPATCH);
        return DespatchAdvice.of(isUsableNumber(order) ? order : "", isUsableNumber(despatch) ? despatch : "");
    }

    /** A spreadsheet that writes 4.5E+11 has lost the last digits, and would join different despatches. */
    static boolean isUsableNumber(String cell) {
        return cell.length() <= DespatchAdvice.NUMBER_CHARACTERS_MAX
                && !Table.isError(cell)
                && !cell.matches("[0-9]([.,][0-9]+)?E\\+[0-9]+");
    }

    /** The same file with one cell changed; the first row is 1. Unchanged if it has no such cell. */
    ImportFile mended(int row, Field field, String value) {
        Integer at = columns.get(field);
        if (row < 1 || row > rows().size() || at == null) {
            return this;
        }
        List<List<String>> changed = new ArrayList<>(rows());
        changed.set(
                row - 1,
                IntStream.range(0, header().size())
                        .mapToObj(column -> column == at ? value.trim() : Table.cell(rows().get(row - 1), column))
                        .toList());
        return new ImportFile(table.withRows(changed), columns, zone);
    }
}
