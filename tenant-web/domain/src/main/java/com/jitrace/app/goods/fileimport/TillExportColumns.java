package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.movement.step.ImportableMovementKind;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.NumberParser;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The columns by which the export of a till tells sales from refunds.
 *
 * @param signed whether the file has negative quantities; in a file of returns the positive ones are then sales
 */
record TillExportColumns(ImportableMovementKind act, boolean signed) {
    private static final String TYPE = "type";
    private static final String QUANTITY = "quantity";
    private static final String AMOUNT = "amount";
    static final List<ImportField> FIELDS = Stream.of(
                    ImportField.of(TYPE, ColumnHeaderDictionary.TRANSACTION_TYPE, ColumnHeaderDictionary.TYPE),
                    ImportField.of(QUANTITY, ColumnHeaderDictionary.QUANTITY),
                    ImportField.of(AMOUNT, ColumnHeaderDictionary.AMOUNT))
            .map(field -> field.firstWith(cell -> !cell.isEmpty()).brokenBy(cell -> false))
            .toList();

    private static final Pattern VOID = Pattern.compile("void(ed)?|storno");
    private static final Pattern SALE = Pattern.compile("sale|sold|verkauf|vente|venta|vendita|销售");
    private static final Pattern ZERO = Pattern.compile("0+([.,]0+)?");

    static TillExportColumns of(MappedTable file, ImportableMovementKind act) {
        return new TillExportColumns(act, file.rows().anyMatch(row -> NumberParser.isNegative(row.text(QUANTITY))));
    }

    /** Present if the row is not what the file records. */
    Optional<FieldFault> fault(FieldRow row) {
        return switch (act) {
            case SELL, PARTNER_SALE -> refundIn(row).map(field -> MovementImportFaultCode.NO_SALE.in(row, field));
            case RETURN -> saleIn(row).map(field -> MovementImportFaultCode.NO_RETURN.in(row, field));
            default -> Optional.empty();
        };
    }

    private static Optional<String> refundIn(FieldRow row) {
        if (isRefund(row.text(TYPE))) {
            return Optional.of(TYPE);
        } else if (says(row.text(MovementColumns.STATUS), VOID)
                || VoidedRowMark.RETURNED.isCalled(row.text(MovementColumns.STATUS))) {
            return Optional.of(MovementColumns.STATUS);
        } else if (NumberParser.isNegative(row.text(QUANTITY))
                || ZERO.matcher(row.text(QUANTITY)).matches()) {
            return Optional.of(QUANTITY);
        }
        return NumberParser.isNegative(row.text(AMOUNT)) ? Optional.of(AMOUNT) : Optional.empty();
    }

    private Optional<String> saleIn(FieldRow row) {
        if (says(row.text(TYPE), SALE)) {
            return Optional.of(TYPE);
        }
        boolean positive = !row.text(QUANTITY).isEmpty() && !NumberParser.isNegative(row.text(QUANTITY));
        return signed && positive && !isRefund(row.text(TYPE)) ? Optional.of(QUANTITY) : Optional.empty();
    }

    private static boolean says(String cell, Pattern words) {
        return !cell.isEmpty() && words.matcher(SpellingNormaliser.fold(cell)).matches();
    }

    /** A till voids a sale to take it back. */
    private static boolean isRefund(String cell) {
        return !cell.isEmpty()
                && Stream.of(VoidedRowMark.RETURNED, VoidedRowMark.VOIDED, VoidedRowMark.CANCELLED)
                        .anyMatch(mark -> mark.isCalled(cell));
    }
}
