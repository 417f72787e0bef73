package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.measurement.UnreadableCause;
import com.jitrace.app.supply.specification.CharacteristicValuesReading;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.LocalisableMessage;
import java.util.stream.Stream;

/** The codes of faults in a part's record. The last three are deviations of the part, which can be recorded on request. */
public enum PartRecordFaultCode {
    PIECES,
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
    WRONG_UNIT,
    MISSING,
    OUT_OF_TOLERANCE,
    DIFFERS;

    /** Whether the fault has this code. Those that every import finds have none of these. */
    public boolean isCodeOf(FieldFault fault) {
        return name().equals(fault.code());
    }

    public static boolean isDeviation(FieldFault fault) {
        return Stream.of(MISSING, OUT_OF_TOLERANCE, DIFFERS).anyMatch(code -> code.isCodeOf(fault));
    }

    /** For a value that cannot be read. */
    static FieldFault fault(int line, CharacteristicValuesReading.Unreadable value) {
        PartRecordFaultCode code = value.cause() == UnreadableCause.NUMBER_AMBIGUOUS
                ? NUMBER_AMBIGUOUS
                : value.cause().isAboutUnit() ? WRONG_UNIT : VALUE_FORM;
        return new FieldFault(line, value.name(), value.why(), code.name(), value.text(), "");
    }

    /**
     * @param line of a file; 0 for a single record
     * @param field the characteristic or column, or ""
     */
    FieldFault fault(int line, String field, String value, String expected) {
        String key = this == CODE_MISTYPED && ScannedLabelText.suggestsOtherKeyboard(value)
                ? "part.keyboard"
                : "part.fault." + name();
        return new FieldFault(
                line,
                field,
                LocalisableMessage.of(key, SpecificationCharacteristic.asDrawn(expected)),
                name(),
                value,
                expected);
    }
}
