package com.jitrace.app.web.rest.part;

import com.jitrace.app.supply.registration.RecordFault;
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
        RecordFault.Kind code,
        String expected,

        @Schema(description = "A sentence that says what to do")
        String problem) {
    private static final int FAULTS_MAX = 1_000;

    /** @param lines the line of each row of the file */
    static List<PartRecordFault> of(List<RecordFault> faults, List<Integer> lines) {
        Texts texts = Texts.in(Language.ENGLISH);
        return faults.stream()
                .limit(FAULTS_MAX)
                .map(fault -> new PartRecordFault(
                        fault.row(),
                        fault.row() == 0 ? 0 : lines.get(fault.row() - 1),
                        fault.subject(),
                        fault.value(),
                        fault.kind(),
                        fault.expected(),
                        texts.say(fault.textKey(), fault.expected())))
                .toList();
    }
}
