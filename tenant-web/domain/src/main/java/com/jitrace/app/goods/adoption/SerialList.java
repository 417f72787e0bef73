package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialGuessability;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The serials of one product while they are read. Refusals are thrown as {@link AdoptionRefusedException}. */
final class SerialList {
    final SerialAdoptionRights.Right right;
    final SerialListOptions form;

    /** The reader of a long list takes them out as it goes. */
    final List<SerialRow> rows = new ArrayList<>();

    /** A cap maker's, in the order of the rows; or none. */
    final List<PrintedSerial> innerCodes = new ArrayList<>();

    private final SerialGuessability innerSpread = new SerialGuessability();
    private final SerialGuessability spread = new SerialGuessability();
    private final Predicate<Code> isIssued;
    private final SerialAdoptionRights serialAdoptionRights;
    private int count;

    SerialList(
            SerialAdoptionRights serialAdoptionRights,
            SerialAdoptionRights.Right right,
            SerialListOptions form,
            Predicate<Code> isIssued) {
        this.serialAdoptionRights = serialAdoptionRights;
        this.right = right;
        this.form = form;
        this.isIssued = isIssued;
    }

    PrintedSerial add(int row, String cell) {
        SerialRow serial = form.read(right.product().gtin(), row, SpellingNormaliser.plain(cell));
        if (serial.text().length() >= Code.LENGTH
                && ScannedLabelText.code(serial.text()).filter(isIssued).isPresent()) {
            throw new AdoptionRefusedException(row, "serials.issued-code");
        }
        rows.add(serial);
        spread.add(serial.text());
        count++;
        return new PrintedSerial(form.withGtin() ? right.product().gtin() : "", serial.text());
    }

    void addInnerCode(PrintedSerial code) {
        innerCodes.add(code);
        innerSpread.add(code.text());
    }

    int count() {
        return count;
    }

    /** Call it with the brand's database open. */
    SerialList requireAllowed() {
        if (count == 0) {
            throw new AdoptionRefusedException(0, "table.empty");
        }
        serialAdoptionRights.requireAllowed(right, form, spread, count);
        if (!innerCodes.isEmpty()) {
            serialAdoptionRights.requireUnguessable(right, innerSpread);
        }
        return this;
    }
}
