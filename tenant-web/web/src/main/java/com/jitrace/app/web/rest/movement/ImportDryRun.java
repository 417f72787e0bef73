package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.fileimport.ImportFile;
import com.jitrace.app.goods.fileimport.ImportingMovements;
import com.jitrace.app.goods.fileimport.RowFault;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.Note;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "What a file of movements would record")
public record ImportDryRun(
        String id,
        String act,
        String sha256,
        int rows,
        @Schema(description = "The rows without a fault") int good,

        @Schema(description = "Each field's column, counted from 0")
        Map<String, Integer> columns,

        List<ImportFault> faults,
        List<Note> notes) {
    public record ImportFault(
            @Schema(description = "Counted from the header") int row,

            @Schema(description = "Counted as a spreadsheet does")
            int line,

            String column,
            String value,
            String code,
            String problem,
            String suggestion) {}

    static ImportDryRun of(ImportingMovements.DryRun run) {
        ImportFile file = run.file();
        Map<String, Integer> columns = new TreeMap<>();
        file.columns().forEach((field, at) -> columns.put(field.written(), at));
        List<ImportFault> faults = run.faults().stream()
                .map(fault -> new ImportFault(
                        fault.row(),
                        file.table().line(fault.row()),
                        fault.column(),
                        fault.value(),
                        fault.code(),
                        problem(fault, file),
                        fault.suggestion()))
                .toList();
        return new ImportDryRun(
                run.id(),
                run.act(),
                run.fileHash(),
                file.rows().size(),
                run.good(),
                columns,
                faults,
                Note.of(run.preview().notes()).orElse(List.of()));
    }

    static String problem(RowFault fault, ImportFile file) {
        return fault.sentence(Texts.in(Language.ENGLISH), file, party -> party);
    }
}
