package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.table.ImportTable;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the sender says of a list of serials.
 *
 * @param withGtin whether they are printed beside the product's GTIN
 * @param random the statement that they cannot be guessed
 */
public record SerialListOptions(boolean withGtin, boolean random) {
    private static final Pattern PLAIN = Pattern.compile("[0-9A-Za-z]{1,17}");
    private static final Pattern LIKE_A_UNIT = Pattern.compile("(00)?[0-9]{18}|\\p{XDigit}{32}");

    /** Reads a serial of this product, alone or as a whole scan; throws {@link AdoptionRefusedException}. */
    SerialRow read(String gtin, int row, String cell) {
        if (PLAIN.matcher(cell).matches()) {
            return new SerialRow(row, cell);
        } else if (ImportTable.isShortened(cell) || ImportTable.isError(cell)) {
            throw new AdoptionRefusedException(row, "serials.shortened", cell);
        }
        Optional<PrintedSerial> scanned = ScannedLabelText.printed(cell);
        if (scanned.filter(one -> one.hasGtin() && !one.gtin().equals(gtin)).isPresent()) {
            throw new AdoptionRefusedException(row, "serials.other-gtin", gtin);
        }
        if (scanned.filter(one -> one.number().isEmpty()).isPresent()) {
            throw new AdoptionRefusedException(row, "serials.mark-without-serial");
        }
        Optional<PrintedSerial> serial = withGtin
                ? scanned.filter(PrintedSerial::hasGtin)
                        .or(() -> PrintedSerial.of(gtin, cell).filter(one -> !cell.contains("://")))
                : scanned.filter(one ->
                        !one.hasGtin() && !LIKE_A_UNIT.matcher(one.text()).matches());
        return new SerialRow(
                row,
                serial.orElseThrow(() -> new AdoptionRefusedException(
                                row, withGtin ? "serials.form-with-gtin" : "serials.form-alone"))
                        .text());
    }
}
