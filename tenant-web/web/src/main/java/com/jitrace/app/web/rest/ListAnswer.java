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
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "What a form or a file has changed")
public record ListAnswer(
        @Schema(description = "Of the rows, in their order") List<String> ids,
        int added,
        int changed,
        Optional<List<Note>> notes) {
    private static final int FAULTS_WITHOUT_ROW_MAX = 100;

    /** 200, or 422 with the faults. */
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

    /** Those that an answer names: each row's, so that a program can leave the rows out, but only the first of a form or of a file as a whole. */
    public static Stream<FieldFault> listed(List<FieldFault> faults) {
        return Stream.concat(
                        faults.stream().filter(fault -> fault.line() == 0).limit(FAULTS_WITHOUT_ROW_MAX),
                        faults.stream().filter(fault -> fault.line() != 0))
                .limit(Answers.FAULTS_MAX);
    }

    public static Response refused(List<FieldFault> faults) {
        Texts english = Texts.in(Language.ENGLISH);
        return Answers.refused(
                "NOT_STORED",
                "Nothing was stored",
                listed(faults)
                        .map(fault -> new Answers.Fault(
                                (fault.line() == 0 ? "" : "row " + fault.line() + ", ") + fault.field(),
                                fault.code(),
                                fault.in(english)))
                        .toList());
    }
}
