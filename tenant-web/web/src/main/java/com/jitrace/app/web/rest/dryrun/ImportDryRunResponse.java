package com.jitrace.app.web.rest.dryrun;

import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.FileReadingRemarkResponse;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "DryRunAnswer", description = "What a file would change")
public record ImportDryRunResponse(
        int rows,
        int added,
        int changed,
        int unchanged,
        int skipped,

        @Schema(description = "Each field's column, counted from 0")
        Map<String, Integer> columns,

        @Schema(description = "The first 1,000; the import refuses a file that has any")
        List<DryRunFault> faults,

        @Schema(description = "Of the file's first 1,000 rows, those without a fault")
        List<DryRunRow> changes,

        List<FileReadingRemarkResponse> notes) {
    static final int ROWS_MAX = 1_000;

    public record DryRunFault(
            @Schema(description = "As a spreadsheet shows it; 0 for the whole file")
            int line,

            String field,
            String value,
            String code,
            String detail) {}

    public record DryRunRow(
            int line,
            RowEffect effect,
            @Schema(description = "In words") String subject,
            List<DryRunValue> values) {}

    @Schema(description = "The values are in words, as the console shows them")
    public record DryRunValue(String field, String before, String after) {}

    static ImportDryRunResponse of(ImportFileCheck check) {
        return new ImportDryRunResponse(
                check.rowCount(),
                check.count(RowEffect.ADD),
                check.count(RowEffect.CHANGE),
                check.count(RowEffect.KEEP),
                check.count(RowEffect.SKIP),
                check.file().columns(),
                check.faults().stream()
                        .limit(ROWS_MAX)
                        .map(fault -> new DryRunFault(
                                fault.line(),
                                fault.field(),
                                fault.value(),
                                fault.code(),
                                fault.why().in(Texts.in(Language.ENGLISH))))
                        .toList(),
                check.shown().stream().map(ImportDryRunResponse::row).toList(),
                FileReadingRemarkResponse.of(check.notes()).orElse(List.of()));
    }

    private static DryRunRow row(ImportFileCheck.ShownRow row) {
        return new DryRunRow(
                row.line(),
                row.effect(),
                row.change().subject().english(),
                row.change().values().stream()
                        .map(value -> new DryRunValue(
                                value.field(),
                                value.before().english(),
                                value.after().english()))
                        .toList());
    }
}
