package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.fileimport.MovementImporter;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.FileReadingRemarkResponse;
import com.jitrace.app.web.rest.RestResponses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

        @Schema(description = "The first 10,000") List<ImportFault> faults,

        @Schema(description = "How many more there are; bad-rows.csv has their rows")
        Optional<Integer> unlistedFaults,

        List<FileReadingRemarkResponse> notes) {
    public record ImportFault(
            @Schema(description = "Counted from the header") int row,

            @Schema(description = "Counted as a spreadsheet does")
            int line,

            String column,
            String value,
            String code,
            String problem,
            String suggestion) {}

    static ImportDryRun of(ImportResult.Preview preview) {
        ImportFileCheck check = preview.check();
        MappedTable file = check.file();
        List<FieldFault> all = check.faults();
        List<ImportFault> faults = all.stream()
                .limit(RestResponses.FAULTS_MAX)
                .map(fault -> new ImportFault(
                        file.table().row(fault.line()),
                        fault.line(),
                        file.header(fault.field()),
                        fault.value(),
                        fault.code(),
                        fault.why().in(Texts.in(Language.ENGLISH)),
                        fault.suggestion()))
                .toList();
        return new ImportDryRun(
                preview.file().id(),
                check.options().text(MovementImporter.ACT),
                preview.file().fileHash(),
                check.rowCount(),
                check.rowsToRecord(),
                new TreeMap<>(file.columns()),
                faults,
                Optional.of(all.size() - faults.size()).filter(unlisted -> unlisted > 0),
                FileReadingRemarkResponse.of(check.notes()).orElse(List.of()));
    }
}
