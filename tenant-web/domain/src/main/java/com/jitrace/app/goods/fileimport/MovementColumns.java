package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.lot.DayColumns;
import com.jitrace.app.goods.movement.step.TableAct;
import com.jitrace.app.goods.selection.SelectedItems;
import com.jitrace.app.table.ColumnHeader;
import com.jitrace.app.table.ColumnSample;
import com.jitrace.app.table.FileField;
import com.jitrace.app.table.RowMark;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.TableKind;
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
    private static final List<FileField> OF_EACH_ACT = List.of(
            field(
                            CODE,
                            ColumnHeader.CODE,
                            ColumnHeader.SERIAL,
                            ColumnHeader.LINK,
                            ColumnHeader.ITEM,
                            ColumnHeader.CHILD,
                            ColumnHeader.SSCC,
                            ColumnHeader.OTHER_CODE)
                    .firstWith(MovementColumns::namesGoods),
            field(REGION, ColumnHeader.REGION),
            field(CITY, ColumnHeader.CITY).brokenBy(Table::isError),
            field(COUNTRY, ColumnHeader.COUNTRY),
            field(AT, ColumnHeader.TIME, ColumnHeader.TIME_OF_SALE)
                    .firstWith(cell -> !cell.isEmpty() && !isTimeOfDay(cell)),
            field(STATUS, ColumnHeader.STATUS),
            field(CANCELLED, ColumnHeader.REJECTED));
    private static final FileField ADDRESSEE = field(
                    TO,
                    ColumnHeader.ADDRESSEE,
                    ColumnHeader.PARTNER,
                    ColumnHeader.SHIP_TO,
                    ColumnHeader.CUSTOMER,
                    ColumnHeader.DEALER_NAME,
                    ColumnHeader.DISTRIBUTOR)
            // that word alone also counts rows
            .orCalled(ColumnHeader.PARTNER_NUMBER.and(FileField.spelled("编号").negate()));
    private static final FileField TARGET = field(INTO, ColumnHeader.PARENT, ColumnHeader.CASE, ColumnHeader.PALLET);
    private static final FileField LOT = field(ReleaseColumns.LOT, ColumnHeader.LOT);

    /** Order and despatch numbers do not mark the header, because they may appear in a title above it. */
    static final TableKind KIND = new TableKind(
            TableKind.BYTES_MAX,
            ROWS_MAX,
            COLUMNS_MAX,
            header -> Stream.concat(OF_EACH_ACT.stream(), Stream.of(ADDRESSEE, TARGET, LOT))
                    .anyMatch(field -> field.isCalled(header)),
            MovementColumns::namesGoods);

    private MovementColumns() {}

    /** The error of a formula is a fault of its row only, so that the row can be left out. */
    static FileField field(String id, ColumnHeader... headers) {
        return FileField.of(
                        id,
                        BilingualText.of("table.field." + id),
                        Stream.concat(Stream.of(FileField.spelled(id)), Stream.of(headers))
                                .toList())
                .exportedAs("table.field." + id)
                .firstWith(cell -> !cell.isEmpty())
                .brokenBy(Table.NOT_COMPUTED::equals);
    }

    static List<FileField> of(TableAct act, Table table) {
        List<FileField> fields = new ArrayList<>(OF_EACH_ACT);
        if (act != TableAct.PACK && listsUnits(table)) {
            // a warehouse's list has only the numbers of cases or pallets
            FileField ofUnits = field(CODE, ColumnHeader.CASE, ColumnHeader.PALLET);
            fields.set(0, ofUnits.orCalled(header -> isBarcodeOfItems(table, header)));
        }
        if (isDeliveryListOfErp(act, table)) {
            fields.replaceAll(field -> field.id().equals(AT)
                    ? field.orCalled(ColumnHeader.TIME_OF_SHIPMENT).orCalled(ColumnHeader.DOCUMENT_DATE)
                    : field);
        }
        if (IntStream.range(0, table.header().size())
                .anyMatch(column ->
                        ColumnHeader.TIME.or(ColumnHeader.TIME_OF_SALE).test(table.name(column))
                                && table.cells(column).anyMatch(MovementColumns::isTimeOfDay))) {
            fields.add(field(TIME_OF_DAY, ColumnHeader.TIME, ColumnHeader.TIME_OF_SALE)
                    .firstWith(MovementColumns::isTimeOfDay));
        }
        fields.addAll(
                switch (act) {
                    case SHIP, PARTNER_TRANSFER ->
                        List.of(
                                ADDRESSEE,
                                field(ORDER, ColumnHeader.ORDER).brokenBy(cell -> false),
                                field(DESPATCH, ColumnHeader.DESPATCH, ColumnHeader.DOCUMENT_NUMBER)
                                        .brokenBy(cell -> false));
                    case PACK -> List.of(TARGET);
                    case RELEASE ->
                        Stream.concat(Stream.of(LOT), DayColumns.FIELDS.stream())
                                .toList();
                    case SELL, RETURN, PARTNER_SALE -> TillColumns.FIELDS;
                    case STEP -> List.of(field(STEP, ColumnHeader.STEP));
                    case RECEIVE, PARTNER_RETURN -> List.<FileField>of();
                });
        fields.add(StatedGoodsValidator.GTIN);
        if (act != TableAct.RELEASE) {
            fields.add(LOT.brokenBy(cell -> false));
        }
        return fields;
    }

    /** ERPs also call the code of an item its barcode. */
    private static boolean isBarcodeOfItems(Table table, String header) {
        return ColumnHeader.GTIN.test(header)
                && table.cells(table.header().indexOf(header))
                        .anyMatch(cell -> !cell.isEmpty() && Gtin.read(cell).isEmpty());
    }

    /** The day of a document is often not that of its movement, so programs that name the receiver in JiTrace's words must match it. */
    private static boolean isDeliveryListOfErp(TableAct act, Table table) {
        return (act == TableAct.SHIP || act == TableAct.PARTNER_TRANSFER)
                && table.header().stream()
                        .noneMatch(
                                ColumnHeader.ADDRESSEE.or(ColumnHeader.PARTNER).or(ColumnHeader.SHIP_TO));
    }

    /** Beside the numbers of cases, 物流码 is also what a carrier calls its parcel. */
    private static boolean listsUnits(Table table) {
        List<Integer> ofItems = columns(table, OF_EACH_ACT.getFirst()::isCalled);
        return ofItems.isEmpty()
                || (ofItems.stream()
                                .allMatch(column -> ColumnHeader.ranksLast(table.name(column))
                                        && table.cells(column).noneMatch(MovementColumns::namesGoods))
                        && columns(table, ColumnHeader.CASE.or(ColumnHeader.PALLET)).stream()
                                .anyMatch(
                                        column -> ColumnSample.of(table, column).tellsRowsApart()));
    }

    private static List<Integer> columns(Table table, Predicate<String> header) {
        return IntStream.range(0, table.header().size())
                .filter(column -> header.test(table.header().get(column)))
                .boxed()
                .toList();
    }

    /** Goods come back because they are cancelled, rejected or expired, and a pack's step may be about any of that. */
    static Set<RowMark> marks(TableAct act) {
        return switch (act) {
            case RETURN, PARTNER_RETURN, STEP -> Set.of(RowMark.VOIDED);
            case RECEIVE -> Set.of(RowMark.VOIDED, RowMark.CANCELLED, RowMark.NEGATIVE);
            case RELEASE, PACK, SHIP, PARTNER_TRANSFER, SELL, PARTNER_SALE ->
                Set.of(
                        RowMark.VOIDED,
                        RowMark.CANCELLED,
                        RowMark.REJECTED,
                        RowMark.RETURNED,
                        RowMark.EXPIRED,
                        RowMark.NEGATIVE);
        };
    }

    /** The field that a program names by its id, or by a header that means it. */
    static Optional<String> named(String name, List<FileField> fields) {
        return Stream.concat(
                        fields.stream().filter(field -> field.isCalled(name)).map(FileField::id),
                        MAPPED_TOGETHER.stream().filter(name::equalsIgnoreCase))
                .findFirst();
    }

    /** One in 32 headers of twenty letters has the form of a code, but has no digit. */
    private static boolean namesGoods(String cell) {
        return cell.chars().anyMatch(Character::isDigit)
                && (LabelText.code(cell).isPresent() || SelectedItems.isUnit(cell));
    }

    private static boolean isTimeOfDay(String cell) {
        return cell.indexOf(':') == 1 || cell.indexOf(':') == 2;
    }
}
