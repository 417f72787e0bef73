package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.MappedTable.FieldRow;
import java.util.Locale;
import java.util.regex.Pattern;

/** The codes of faults in the cells of a file of movements. */
enum MovementImportFaultCode {
    CODE_MISSING,
    CODE_MISTYPED,
    CODE_UNKNOWN,
    CODE_TWICE,
    REGION_UNKNOWN,
    REGION_MISSING,
    CITY_TOO_LONG,
    TIME_FORM,
    TIME_WINDOW,
    ADDRESSEE,
    INTO,
    LOT,
    NO_SALE,
    NO_RETURN,
    STATUS;

    /** Any other text is more likely a serial that is not adopted. */
    private static final Pattern CODE_FORM = Pattern.compile("(?![0-9]+$)[0-9A-Za-z]{" + Code.LENGTH + "}");

    FieldFault in(FieldRow row, String field, Object... arguments) {
        if (this == CODE_MISSING && !row.file().has(field)) {
            return row.fault(field, "import.column-missing", field).withCode(name());
        }
        boolean cut = (this == CODE_MISTYPED || this == INTO) && Sscc.isCut(row.text(field));
        return row.fault(field, cut ? "movements.sscc-cut" : "movements.fault." + name(), arguments)
                .withCode(name());
    }

    /**
     * @param meant the only issued code that is near, or ""
     * @param ofBatch whether the text begins like the codes of an issued batch
     */
    static FieldFault mistyped(FieldRow row, String meant, boolean ofBatch) {
        String typed = row.text(MovementColumns.CODE);
        String serial = ScannedLabelText.of(typed).serial();
        FieldFault fault = CODE_MISTYPED.in(row, MovementColumns.CODE);
        if (!meant.isEmpty()
                && ScannedLabelText.onOtherKeyboards(typed).stream()
                        .anyMatch(code -> code.value().equals(meant))) {
            fault = row.fault(MovementColumns.CODE, "capture.keyboard");
        } else if (ScannedLabelText.hasSeveral(typed)) {
            return row.fault(MovementColumns.CODE, "capture.several-labels").withCode("SEVERAL_LABELS");
        } else if (Sscc.isCut(typed)) {
            return fault;
        } else if (meant.isEmpty() && !ofBatch && !CODE_FORM.matcher(serial).matches()) {
            fault = row.fault(MovementColumns.CODE, "movements.serial-unknown");
        } else if (serial.length() != Code.LENGTH) {
            fault = row.fault(MovementColumns.CODE, "movements.code-length", serial.length(), Code.LENGTH);
        }
        return fault.withCode(CODE_MISTYPED.name()).withSuggestion(meant);
    }

    static FieldFault inOtherCase(FieldRow row, String adopted) {
        return row.fault(MovementColumns.CODE, "movements.serial-case", adopted)
                .withCode(CODE_MISTYPED.name())
                .withSuggestion(adopted);
    }

    static FieldFault addressee(FieldRow row) {
        if (!row.text(MovementColumns.TO).isEmpty()) {
            return ADDRESSEE.in(row, MovementColumns.TO);
        }
        return row.fault(
                        MovementColumns.TO,
                        row.file().has(MovementColumns.TO) ? "movements.no-addressee" : "movements.no-addressee-column")
                .withCode(ADDRESSEE.name());
    }

    /** The code for the key of any other fault: NOT_RELEASED for capture.not-released. */
    static String codeOf(String key) {
        return key.equals("capture.lot-form")
                ? LOT.name()
                : key.substring(key.indexOf('.') + 1).toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
