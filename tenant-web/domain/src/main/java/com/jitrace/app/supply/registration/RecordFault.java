package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.supply.specification.SpecificationComparison;
import java.util.Optional;

/**
 * A fault in a record, or in one cell of a file of records.
 *
 * @param row of the file, 1 = the first below the header; 0 = the file as a whole, or a single record
 * @param subject the characteristic, column or code concerned, or ""
 * @param value the faulty value, cut to 100 characters
 * @param expected the expected value, or ""
 */
public record RecordFault(int row, String subject, String value, Kind kind, String expected) {
    private static final int VALUE_CHARACTERS_MAX = 100;

    /** The kinds of fault; the REST API uses the names. The last four are deviations of the part, which can be recorded on request. */
    public enum Kind {
        CELLS,
        CODE_MISSING,
        CODE_MISTYPED,
        CODE_UNKNOWN,
        CODE_TWICE,
        OTHER_PART,
        REGISTERED_ALREADY,
        UNKNOWN_CHARACTERISTIC,
        VALUE_FORM,
        NUMBER_AMBIGUOUS,
        SERIAL_LONG,
        CERTIFICATE_FORM,
        REGION,
        MISSING,
        WRONG_UNIT,
        OUT_OF_TOLERANCE,
        DIFFERS;

        public boolean isDeviation() {
            return this == MISSING || this == WRONG_UNIT || this == OUT_OF_TOLERANCE || this == DIFFERS;
        }
    }

    public RecordFault {
        value = value.substring(0, Math.min(value.length(), VALUE_CHARACTERS_MAX));
    }

    static RecordFault of(int row, SpecificationComparison.Deviation deviation) {
        return new RecordFault(
                row,
                deviation.name(),
                deviation.found(),
                Kind.valueOf(deviation.kind().name()),
                deviation.expected());
    }

    /** The place of the fault in one line. */
    public String where() {
        String place = row == 0 ? subject : "row " + row + (subject.isEmpty() ? "" : ", " + subject);
        return Optional.of(place).filter(text -> !text.isEmpty()).orElse(value);
    }

    /** Key of its text. */
    public String textKey() {
        return kind == Kind.CODE_MISTYPED && LabelText.suggestsOtherKeyboard(value)
                ? "part.keyboard"
                : "part.fault." + kind.name();
    }
}
