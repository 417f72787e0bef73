package com.jitrace.app.web.rest;

import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ListOutcome;
import com.jitrace.app.text.Language;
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
    /** 200, or 422 with every fault. */
    public static Response of(ListOutcome outcome) {
        return switch (outcome) {
            case ListOutcome.Stored stored ->
                Response.ok(new ListAnswer(stored.ids(), stored.added(), stored.changed(), Note.of(stored.notes())))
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
                        .map(fault -> new Answers.Fault(
                                (fault.line() == 0 ? "" : "row " + fault.line() + ", ") + fault.field(),
                                fault.why().key(),
                                fault.in(english)))
                        .toList());
    }
}
