package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotDateColumns;
import com.jitrace.app.goods.movement.step.ImportableMovementKind;
import com.jitrace.app.goods.selection.SelectedItems;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ColumnSample;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.BilingualText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The columns of a file of movements. */
final class MovementColumns {
    static final int ROWS_MAX = 100_000;
    static final int COLUMNS_MAX = 50;
    static final String CODE = "code";
    static final String COUNTRY = "country";
    static final String REGION = "region";
    static final String CITY = "city";
    static final String AT = "at";
    static final String TIME_OF_DAY = "timeofday";
    static final String TO = "to";
    static final String INTO = "into";
    static final String ORDER = "order";
    static final String DESPATCH = "despatch";
    static final String STEP = "step";
    static final String STATUS = "status";
    static final String CANCELLED = "cancelled";
    /** A program that maps columns names all of these that its file has. The others stay as they were recognised. */
    static final List<String> MAPPED_TOGETHER =
            List.of(CODE, REGION, CITY, AT, TO, INTO, ReleaseColumns.LOT, ORDER, DESPATCH);

    // lists of codes have a running number called "item", and tills write day and time apart
    private static final List<ImportField> OF_EACH_ACT = List.of(
            field(
                            CODE,
                            ColumnHeaderDictionary.CODE,
                            ColumnHeaderDictionary.SERIAL,
                            ColumnHeaderDictionary.LINK,
                            ColumnHeaderDictionary.ITEM,
                            ColumnHeaderDictionary.CHILD,
                            ColumnHeaderDictionary.SSCC,
                            ColumnHeaderDictionary.OTHER_CODE)
                    .firstWith(MovementColumns::namesGoods),
            field(REGION, ColumnHeaderDictionary.REGION),
            field(CITY, ColumnHeaderDictionary.CITY).brokenBy(ImportTable::isError),
            field(COUNTRY, ColumnHeaderDictionary.COUNTRY),
            field(AT, ColumnHeaderDictionary.TIME, ColumnHeaderDictionary.TIME_OF_SALE)
                    .firstWith(cell -> !cell.isEmpty() && !isTimeOfDay(cell)),
            field(STATUS, ColumnHeaderDictionary.STATUS),
            field(CANCELLED, ColumnHeaderDictionary.REJECTED));
    private static final ImportField ADDRESSEE = field(
                    TO,
                    ColumnHeaderDictionary.ADDRESSEE,
                    ColumnHeaderDictionary.PARTNER,
                    ColumnHeaderDictionary.SHIP_TO,
                    ColumnHeaderDictionary.CUSTOMER,
                    ColumnHeaderDictionary.DEALER_NAME,
                    ColumnHeaderDictionary.DISTRIBUTOR)
            // that word alone also counts rows
            .orCalled(ColumnHeaderDictionary.PARTNER_NUMBER.and(
                    ImportField.spelled("编号").negate()));
    private static final ImportField TARGET =
            field(INTO, ColumnHeaderDictionary.PARENT, ColumnHeaderDictionary.CASE, ColumnHeaderDictionary.PALLET);
    private static final ImportField LOT = field(ReleaseColumns.LOT, ColumnHeaderDictionary.LOT);

    /** Order and despatch numbers do not mark the header, because they may appear in a title above it. */
    static final ImportTableLimits KIND = new ImportTableLimits(
            ImportTableLimits.BYTES_MAX,
            ROWS_MAX,
            COLUMNS_MAX,
            header -> Stream.concat(OF_EACH_ACT.stream(), Stream.of(ADDRESSEE, TARGET, LOT))
                    .anyMatch(field -> field.isCalled(header)),
            MovementColumns::namesGoods);

    private MovementColumns() {}

    /** The error of a formula is a fault of its row only, so that the row can be left out. */
    static ImportField field(String id, ColumnHeaderDictionary... headers) {
        return ImportField.of(
                        id,
                        BilingualText.of("table.field." + id),
                        Stream.concat(Stream.of(ImportField.spelled(id)), Stream.of(headers))
                                .toList())
                .exportedAs("table.field." + id)
                .firstWith(cell -> !cell.isEmpty())
                .brokenBy(ImportTable.NOT_COMPUTED::equals);
    }

    static List<ImportField> of(ImportableMovementKind act, ImportTable table) {
        List<ImportField> fields = new ArrayList<>(OF_EACH_ACT);
        if (act != ImportableMovementKind.PACK && listsUnits(table)) {
            // a warehouse's list has only the numbers of cases or pallets
            ImportField ofUnits = field(CODE, ColumnHeaderDictionary.CASE, ColumnHeaderDictionary.PALLET);
            fields.set(0, ofUnits.orCalled(header -> isBarcodeOfItems(table, header)));
        }
        if (isDeliveryListOfErp(act, table)) {
            fields.replaceAll(field -> field.id().equals(AT)
                    ? field.orCalled(ColumnHeaderDictionary.TIME_OF_SHIPMENT)
                            .orCalled(ColumnHeaderDictionary.DOCUMENT_DATE)
                    : field);
        }
        ColumnHeaderDictionary timeOfAct = act == ImportableMovementKind.STEP
                ? ColumnHeaderDictionary.TIME_OF_TEST
                : ColumnHeaderDictionary.TIME_OF_SALE;
        if (act == ImportableMovementKind.STEP) {
            // a bench's sheet may also have the date of its export
            fields.replaceAll(field -> field.id().equals(AT)
                    ? field(AT, timeOfAct, ColumnHeaderDictionary.TIME)
                            .firstWith(cell -> !cell.isEmpty() && !isTimeOfDay(cell))
                    : field);
        }
        if (IntStream.range(0, table.header().size())
                .anyMatch(column -> ColumnHeaderDictionary.TIME.or(timeOfAct).test(table.name(column))
                        && table.cells(column).anyMatch(MovementColumns::isTimeOfDay))) {
            fields.add(
                    field(TIME_OF_DAY, ColumnHeaderDictionary.TIME, timeOfAct).firstWith(MovementColumns::isTimeOfDay));
        }
        fields.addAll(
                switch (act) {
                    case SHIP, PARTNER_TRANSFER ->
                        List.of(
                                ADDRESSEE,
                                field(ORDER, ColumnHeaderDictionary.ORDER).brokenBy(cell -> false),
                                field(DESPATCH, ColumnHeaderDictionary.DESPATCH, ColumnHeaderDictionary.DOCUMENT_NUMBER)
                                        .brokenBy(cell -> false));
                    case PACK -> List.of(TARGET);
                    case RELEASE ->
                        Stream.concat(Stream.of(LOT), LotDateColumns.FIELDS.stream())
                                .toList();
                    case SELL, RETURN, PARTNER_SALE -> TillExportColumns.FIELDS;
                    case STEP -> List.of(field(STEP, ColumnHeaderDictionary.STEP));
                    case RECEIVE, PARTNER_RETURN -> List.<ImportField>of();
                });
        fields.add(RowGtinAndLotValidator.GTIN);
        if (act != ImportableMovementKind.RELEASE) {
            fields.add(LOT.brokenBy(cell -> false));
        }
        return fields;
    }

    /** ERPs also call the code of an item its barcode. */
    private static boolean isBarcodeOfItems(ImportTable table, String header) {
        return ColumnHeaderDictionary.GTIN.test(header)
                && table.cells(table.header().indexOf(header))
                        .anyMatch(cell -> !cell.isEmpty() && Gtin.read(cell).isEmpty());
    }

    /** The day of a document is often not that of its movement, so programs that name the receiver in JiTrace's words must match it. */
    private static boolean isDeliveryListOfErp(ImportableMovementKind act, ImportTable table) {
        return (act == ImportableMovementKind.SHIP || act == ImportableMovementKind.PARTNER_TRANSFER)
                && table.header().stream()
                        .noneMatch(ColumnHeaderDictionary.ADDRESSEE
                                .or(ColumnHeaderDictionary.PARTNER)
                                .or(ColumnHeaderDictionary.SHIP_TO));
    }

    /** Beside the numbers of cases, 物流码 is also what a carrier calls its parcel. */
    private static boolean listsUnits(ImportTable table) {
        List<Integer> ofItems = columns(table, OF_EACH_ACT.getFirst()::isCalled);
        return ofItems.isEmpty()
                || (ofItems.stream()
                                .allMatch(column -> ColumnHeaderDictionary.ranksLast(table.name(column))
                                        && table.cells(column).noneMatch(MovementColumns::namesGoods))
                        && columns(table, ColumnHeaderDictionary.CASE.or(ColumnHeaderDictionary.PALLET)).stream()
                                .anyMatch(
                                        column -> ColumnSample.of(table, column).tellsRowsApart()));
    }

    private static List<Integer> columns(ImportTable table, Predicate<String> header) {
        return IntStream.range(0, table.header().size())
                .filter(column -> header.test(table.header().get(column)))
                .boxed()
                .toList();
    }

    /** Goods come back because they are cancelled, rejected or expired, and a pack's step may be about any of that. */
    static Set<VoidedRowMark> marks(ImportableMovementKind act) {
        return switch (act) {
            case RETURN, PARTNER_RETURN, STEP -> Set.of(VoidedRowMark.VOIDED);
            case RECEIVE -> Set.of(VoidedRowMark.VOIDED, VoidedRowMark.CANCELLED, VoidedRowMark.NEGATIVE);
            case RELEASE, PACK, SHIP, PARTNER_TRANSFER, SELL, PARTNER_SALE ->
                Set.of(
                        VoidedRowMark.VOIDED,
                        VoidedRowMark.CANCELLED,
                        VoidedRowMark.REJECTED,
                        VoidedRowMark.RETURNED,
                        VoidedRowMark.EXPIRED,
                        VoidedRowMark.NEGATIVE);
        };
    }

    /** The field that a program names by its id, or by a header that means it. */
    static Optional<String> named(String name, List<ImportField> fields) {
        return Stream.concat(
                        fields.stream().filter(field -> field.isCalled(name)).map(ImportField::id),
                        MAPPED_TOGETHER.stream().filter(name::equalsIgnoreCase))
                .findFirst();
    }

    /** One in 32 headers of twenty letters has the form of a code, but has no digit. */
    private static boolean namesGoods(String cell) {
        return cell.chars().anyMatch(Character::isDigit)
                && (ScannedLabelText.code(cell).isPresent() || SelectedItems.isUnit(cell));
    }

    private static boolean isTimeOfDay(String cell) {
        return cell.indexOf(':') == 1 || cell.indexOf(':') == 2;
    }
}
