package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.lot.LotDateColumns;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.recording.PartCommissioner;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.measurement.MeasuredColumns;
import com.jitrace.app.measurement.MeasuredHeader;
import com.jitrace.app.measurement.MeasuredText;
import com.jitrace.app.measurement.MeasuredValueReader;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.DecimalMark;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.NumberParser;
import com.jitrace.app.text.SpellingNormaliser;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads all that the rows of a sheet say about their parts, and reports what cannot be read. It looks at no stored part. */
final class PartSheetReader {
    /** A box is commissioned, packed and shipped in one batch of the chain. */
    static final int ROW_PIECES_MAX = PartCommissioner.PORTION_PIECES_MAX;

    private static final String NO_ITEM = "00000/0";

    private final ImportFileCheck check;
    private final MappedTable file;
    private final Specification specification;
    private final ProductId product;
    private final UploadedZip archive;
    private final DecimalMark decimalMark;
    private final LotDateColumns dateColumns;
    private final MeasuredColumns measuredColumns;
    private final Set<String> characteristicFields;
    private final List<Integer> quantityUnitColumns;
    private final String quantityUnit;

    PartSheetReader(ImportFileCheck check, Specification specification, ProductId product, UploadedZip archive) {
        this.check = check;
        this.file = check.file();
        this.specification = specification;
        this.product = product;
        this.archive = archive;
        this.dateColumns = new LotDateColumns(check);
        this.characteristicFields = specification.characteristics().stream()
                .map(PartSheetColumns::id)
                .collect(Collectors.toSet());
        List<MeasuredColumns.Column> numbers = specification.characteristics().stream()
                .filter(one -> !one.unit().isEmpty() && file.has(PartSheetColumns.id(one)))
                .map(one -> new MeasuredColumns.Column(file.column(PartSheetColumns.id(one)), one.name(), one.unit()))
                .toList();
        this.measuredColumns = MeasuredColumns.of(file, numbers);
        this.decimalMark = DecimalMark.of(
                file.table(),
                numbers.stream().map(MeasuredColumns.Column::place).toList());

        String quantity = file.header(PartSheetColumns.QUANTITY);
        // brackets also hold a second name, as in 数量(Qty)
        this.quantityUnit = Optional.of(MeasuredHeader.of(quantity).unit())
                .filter(unit -> !ColumnHeaderDictionary.isKnown(quantity) && !ColumnHeaderDictionary.isKnown(unit))
                .orElse("");
        this.quantityUnitColumns = file.undecided(ColumnHeaderDictionary.MEASURE)
                .filter(column -> !quantity.isEmpty() && isUnitOfQuantity(column))
                .toList();
    }

    /** A column of units between a measured value and the quantity belongs to the value. */
    private boolean isUnitOfQuantity(int column) {
        int quantity = file.column(PartSheetColumns.QUANTITY);
        return column == quantity + 1
                || (column == quantity - 1 && !characteristicFields.contains(file.fieldOf(column - 1)));
    }

    /**
     * Empty if the row has a fault. A deviation from the specification is none.
     *
     * @param serial the maker's number of the part, or ""
     */
    Optional<PartSheetRow> read(FieldRow row, String serial) {
        boolean isBox =
                serial.isEmpty() && !text(row, PartSheetColumns.QUANTITY).isEmpty();
        if (!isBox && !text(row, PartSheetColumns.BOX).isEmpty()) {
            check.noteOnce(LocalisableMessage.of("sheet.box-unused", row.line()));
        }
        UploadedZip.Found certificate = certificate(row);
        Map<String, MeasuredText> values = new LinkedHashMap<>();
        specification
                .characteristics()
                .forEach(one -> values.put(
                        one.name(), measuredColumns.text(row.cells(), file.column(PartSheetColumns.id(one)))));
        PartRecordCheck.Result result = new PartRecordCheck(specification, product, row.line(), decimalMark)
                .check(
                        NO_ITEM,
                        new PartRecordCheck.Typed(
                                isBox ? box(row) : serial,
                                text(row, PartSheetColumns.LOT),
                                text(row, PartSheetColumns.HEAT),
                                certificate.hash(),
                                values));
        Map<Boolean, List<FieldFault>> byDeviation =
                result.faults().stream().collect(Collectors.partitioningBy(PartRecordFaultCode::isDeviation));
        byDeviation.getOrDefault(false, List.of()).forEach(check::fault);
        LotDates days = days(row);
        int pieces = pieces(row);
        return result.record()
                .filter(record -> !check.hasFault(row.line()))
                .map(record -> new PartSheetRow(
                        row.line(),
                        record,
                        pieces,
                        !serial.isEmpty(),
                        days,
                        certificate.name(),
                        byDeviation.getOrDefault(true, List.of())));
    }

    /** "" if a characteristic has the name of this field, and so its column. */
    String text(FieldRow row, String field) {
        return characteristicFields.contains(field) ? "" : row.text(field);
    }

    boolean hasLot(FieldRow row) {
        return !text(row, PartSheetColumns.LOT).isEmpty()
                || !text(row, PartSheetColumns.HEAT).isEmpty();
    }

    /** Some exports write the running number 7 as 7.0, which must not make it another box. */
    private String box(FieldRow row) {
        return text(row, PartSheetColumns.BOX).replaceFirst("^([0-9]+)[.,]0$", "$1");
    }

    private LotDates days(FieldRow row) {
        LotDates days = dateColumns.days(row, fault -> check.fault(fault.inLine(row.line())));
        if (hasLot(row)) {
            return days;
        } else if (days.expires().or(days::bestBefore).isPresent()) {
            check.fault(row.fault(PartSheetColumns.LOT, "capture.expiry-needs-lot"));
        } else if (days.made().isPresent()) {
            check.noteOnce(LocalisableMessage.of("sheet.made-unused", row.line()));
        }
        return LotDates.NONE;
    }

    /** Only a sender with codes may name a file by its hash. A supplier's link could otherwise borrow any of the manufacturer's files. */
    private UploadedZip.Found certificate(FieldRow row) {
        boolean hasCodes = file.has(PartSheetColumns.CODE) && !characteristicFields.contains(PartSheetColumns.CODE);
        String cell = text(row, PartSheetColumns.CERTIFICATE);
        UploadedZip.Found none = new UploadedZip.Found("", "");
        return switch (cell.isEmpty() ? none : archive.find(cell)) {
            case UploadedZip.Found found
            when hasCodes || cell.isEmpty() || !found.name().isEmpty() -> found;
            case UploadedZip.Found onlyItsHash -> {
                check.fault(row.fault(PartSheetColumns.CERTIFICATE, "archive.no-such-file", cell));
                yield none;
            }
            case UploadedZip.Missing missing -> {
                check.fault(new FieldFault(row.line(), PartSheetColumns.CERTIFICATE, missing.why())
                        .withCode(hasCodes ? PartRecordFaultCode.CERTIFICATE_FORM.name() : missing.code()));
                yield none;
            }
        };
    }

    private int pieces(FieldRow row) {
        String cell = text(row, PartSheetColumns.QUANTITY);
        if (cell.isEmpty()) {
            return 1;
        }
        List<BigDecimal> whole = meanings(cell).stream()
                .filter(number -> number.stripTrailingZeros().scale() <= 0 && number.signum() > 0)
                .toList();
        Optional<String> otherUnit = unitsOfQuantity(row)
                .filter(unit -> !MeasuredValueReader.isNoValue(unit) && !NumberParser.isWordForPieces(unit))
                .findFirst();
        if (otherUnit.isPresent()) {
            check.fault(row.fault(PartSheetColumns.QUANTITY, "sheet.quantity-unit", FieldFault.cut(otherUnit.get())));
        } else if (whole.size() > 1) {
            check.fault(row.fault(
                    PartSheetColumns.QUANTITY,
                    "sheet.quantity-unclear",
                    whole.getFirst().intValue(),
                    String.valueOf(whole.getLast().intValue())));
        } else if (whole.isEmpty() || whole.getFirst().compareTo(BigDecimal.valueOf(ROW_PIECES_MAX)) > 0) {
            check.fault(row.fault(PartSheetColumns.QUANTITY, "sheet.quantity", ROW_PIECES_MAX));
        } else {
            return whole.getFirst().intValueExact();
        }
        return 1;
    }

    /** ERPs write 25 pieces as "25.000", so only the other numbers of the file can say that a mark stands between thousands. */
    private List<BigDecimal> meanings(String quantity) {
        List<BigDecimal> meanings = NumberParser.pieces(quantity);
        if (meanings.size() < 2 || (decimalMark != DecimalMark.COMMA && decimalMark != DecimalMark.POINT)) {
            return meanings;
        }
        boolean hasDecimals = SpellingNormaliser.plain(quantity).contains(decimalMark == DecimalMark.COMMA ? "," : ".");
        return List.of(hasDecimals ? meanings.getFirst() : meanings.getLast());
    }

    /** The unit in its header, and that in a column of units beside it. */
    private Stream<String> unitsOfQuantity(FieldRow row) {
        return Stream.concat(
                Stream.of(quantityUnit),
                quantityUnitColumns.stream().map(column -> ImportTable.cell(row.cells(), column)));
    }
}
