package com.jitrace.app.web.rest;

import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "ListAnswer", description = "What a form or a file has changed")
public record ListChangeResponse(
        @Schema(description = "Of the rows, in their order") List<String> ids,
        int added,
        int changed,
        Optional<List<FileReadingRemarkResponse>> notes) {
    private static final int FAULTS_WITHOUT_ROW_MAX = 100;

    /** 200, or 422 with the faults. */
    public static Response of(SaveResult outcome) {
        return of(outcome, List.of());
    }

    public static Response of(DirectImportService.Imported file) {
        return of(file.outcome(), file.check().notes());
    }

    private static Response of(SaveResult outcome, List<LocalisableMessage> notes) {
        return switch (outcome) {
            case SaveResult.Stored stored ->
                Response.ok(new ListChangeResponse(
                                stored.ids(), stored.added(), stored.changed(), FileReadingRemarkResponse.of(notes)))
                        .build();
            case SaveResult.NotStored not -> refused(not.faults());
        };
    }

    /** Those that an answer names: each row's, so that a program can leave the rows out, but only the first of a form or of a file as a whole. */
    public static Stream<FieldFault> listed(List<FieldFault> faults) {
        return Stream.concat(
                        faults.stream().filter(fault -> fault.line() == 0).limit(FAULTS_WITHOUT_ROW_MAX),
                        faults.stream().filter(fault -> fault.line() != 0))
                .limit(RestResponses.FAULTS_MAX);
    }

    public static Response refused(List<FieldFault> faults) {
        Texts english = Texts.in(Language.ENGLISH);
        return RestResponses.refused(
                "NOT_STORED",
                "Nothing was stored",
                listed(faults)
                        .map(fault -> new RestResponses.Fault(
                                (fault.line() == 0 ? "" : "row " + fault.line() + ", ") + fault.field(),
                                fault.code(),
                                fault.in(english)))
                        .toList());
    }
}
