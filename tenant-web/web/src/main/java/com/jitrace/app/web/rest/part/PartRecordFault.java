package com.jitrace.app.web.rest.part;

import com.jitrace.app.supply.registration.PartRecordFaultCode;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "A fault in a record, or in one cell of a file of records")
public record PartRecordFault(
        @Schema(description = "1 is the first row below the header; 0 is the whole file, or a single record")
        int row,

        @Schema(description = "The number that a spreadsheet shows for the row")
        int line,

        @Schema(description = "The characteristic, column or code concerned")
        String subject,

        String value,

        @Schema(description = "Like CODE_UNKNOWN or OUT_OF_TOLERANCE; or one that all imports share, like list.cells")
        String code,

        String expected,

        @Schema(description = "A sentence that says what to do")
        String problem) {
    private static final int FAULTS_MAX = 1_000;

    static List<PartRecordFault> of(List<FieldFault> faults, ImportTable table) {
        return faults.stream()
                .limit(FAULTS_MAX)
                .map(fault -> new PartRecordFault(
                        table.row(fault.line()),
                        fault.line(),
                        fault.field(),
                        fault.value(),
                        fault.code(),
                        PartRecordFaultCode.CODE_TWICE.isCodeOf(fault)
                                ? String.valueOf(table.row(Integer.parseInt(fault.suggestion())))
                                : fault.suggestion(),
                        fault.why().in(Texts.in(Language.ENGLISH))))
                .toList();
    }
}
