package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.lot.DayColumns;
import com.jitrace.app.goods.movement.step.TableAct;
import com.jitrace.app.goods.selection.SelectedItems;
import com.jitrace.app.table.FileField;
import com.jitrace.app.table.Header;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.TableKind;
import com.jitrace.app.text.Translated;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
            field(CODE, Header.CODE, Header.SERIAL, Header.LINK, Header.ITEM, Header.CHILD, Header.SSCC)
                    .firstWith(MovementColumns::namesGoods),
            field(REGION, Header.REGION),
            field(CITY, Header.CITY).brokenBy(Table::isError),
            field(COUNTRY, Header.COUNTRY),
            field(AT, Header.TIME, Header.TIME_OF_SALE).firstWith(cell -> !cell.isEmpty() && !isTimeOfDay(cell)),
            field(STATUS, Header.STATUS),
            field(CANCELLED, Header.REJECTED));
    private static final FileField ADDRESSEE = field(TO, Header.ADDRESSEE, Header.PARTNER, Header.SHIP_TO);
    private static final FileField TARGET = field(INTO, Header.PARENT, Header.CASE, Header.PALLET);
    private static final FileField LOT = field(ReleaseColumns.LOT, Header.LOT);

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
    static FileField field(String id, Header... headers) {
        return FileField.of(
                        id,
                        Translated.of("table.field." + id),
                        Stream.concat(Stream.of(FileField.spelled(id)), Stream.of(headers))
                                .toList())
                .firstWith(cell -> !cell.isEmpty())
                .brokenBy(Table.NOT_COMPUTED::equals);
    }

    static List<FileField> of(TableAct act, Table table) {
        List<FileField> fields = new ArrayList<>(OF_EACH_ACT);
        if (act != TableAct.PACK && table.header().stream().noneMatch(fields.getFirst()::isCalled)) {
            // a warehouse's list has only the numbers of cases or pallets
            fields.set(0, field(CODE, Header.CASE, Header.PALLET));
        }
        if (IntStream.range(0, table.header().size())
                .anyMatch(column -> Header.TIME.or(Header.TIME_OF_SALE).test(table.name(column))
                        && table.cells(column).anyMatch(MovementColumns::isTimeOfDay))) {
            fields.add(field(TIME_OF_DAY, Header.TIME, Header.TIME_OF_SALE).firstWith(MovementColumns::isTimeOfDay));
        }
        fields.addAll(
                switch (act) {
                    case SHIP, PARTNER_TRANSFER ->
                        List.of(
                                ADDRESSEE,
                                field(ORDER, Header.ORDER).brokenBy(cell -> false),
                                field(DESPATCH, Header.DESPATCH).brokenBy(cell -> false));
                    case PACK -> List.of(TARGET);
                    case RELEASE ->
                        Stream.concat(Stream.of(LOT), DayColumns.FIELDS.stream())
                                .toList();
                    case SELL, RETURN, PARTNER_SALE -> TillColumns.FIELDS;
                    case STEP -> List.of(field(STEP, Header.STEP));
                    case RECEIVE, PARTNER_RETURN -> List.<FileField>of();
                });
        return fields;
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
