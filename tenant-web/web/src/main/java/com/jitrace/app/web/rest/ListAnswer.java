package com.jitrace.app.web.rest;

import com.jitrace.app.organisation.importing.ImportingAtOnce;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ListOutcome;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Sentence;
import com.jitrace.app.text.Texts;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "What a form or a file has changed")
public record ListAnswer(
        @Schema(description = "Of the rows, in their order") List<String> ids,
        int added,
        int changed,
        Optional<List<Note>> notes) {
    private static final int FAULTS_MAX = 10_000;

    /** 200, or 422 with every fault. */
    public static Response of(ListOutcome outcome) {
        return of(outcome, List.of());
    }

    public static Response of(ImportingAtOnce.Imported file) {
        return of(file.outcome(), file.check().notes());
    }

    private static Response of(ListOutcome outcome, List<Sentence> notes) {
        return switch (outcome) {
            case ListOutcome.Stored stored ->
                Response.ok(new ListAnswer(stored.ids(), stored.added(), stored.changed(), Note.of(notes)))
                        .build();
            case ListOutcome.NotStored not -> refused(not.faults());
        };
    }

    public static Response refused(List<FieldFault> faults) {
        Texts english = Texts.in(Language.ENGLISH);
        return Answers.refused(
                "NOT_STORED",
                "Nothing was stored",
                faults.stream()
                        .limit(FAULTS_MAX)
                        .map(fault -> new Answers.Fault(
                                (fault.line() == 0 ? "" : "row " + fault.line() + ", ") + fault.field(),
                                fault.code(),
                                fault.in(english)))
                        .toList());
    }
}
