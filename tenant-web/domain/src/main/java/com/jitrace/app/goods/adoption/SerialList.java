package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.goods.serial.SerialSpread;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The serials of one product while they are read. Refusals are thrown as {@link AdoptionRefusedException}. */
final class SerialList {
    final AdoptionRights.Right right;
    final SerialForm form;

    /** The reader of a long list takes them out as it goes. */
    final List<SerialRow> rows = new ArrayList<>();

    private final SerialSpread spread = new SerialSpread();
    private final Predicate<Code> isIssued;
    private final AdoptionRights rights;
    private int count;

    SerialList(AdoptionRights rights, AdoptionRights.Right right, SerialForm form, Predicate<Code> isIssued) {
        this.rights = rights;
        this.right = right;
        this.form = form;
        this.isIssued = isIssued;
    }

    PrintedSerial add(int row, String cell) {
        SerialRow serial = form.read(right.product().gtin(), row, SpellingNormaliser.plain(cell));
        if (serial.text().length() >= Code.LENGTH
                && LabelText.code(serial.text()).filter(isIssued).isPresent()) {
            throw new AdoptionRefusedException(row, "serials.issued-code");
        }
        rows.add(serial);
        spread.add(serial.text());
        count++;
        return new PrintedSerial(form.withGtin() ? right.product().gtin() : "", serial.text());
    }

    int count() {
        return count;
    }

    /** Call it with the brand's database open. */
    SerialList requireAllowed() {
        if (count == 0) {
            throw new AdoptionRefusedException(0, "table.empty");
        }
        rights.requireAllowed(right, form, spread, count);
        return this;
    }
}
