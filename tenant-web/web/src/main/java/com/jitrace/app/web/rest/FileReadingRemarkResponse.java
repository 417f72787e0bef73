package com.jitrace.app.web.rest;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "Note", description = "How a file was read")
public record FileReadingRemarkResponse(String code, String detail) {
    /** Empty without notes, so that the answer leaves the field out. */
    public static Optional<List<FileReadingRemarkResponse>> of(List<LocalisableMessage> notes) {
        return RestResponses.unlessEmpty(notes.stream()
                .map(note -> new FileReadingRemarkResponse(note.key(), note.in(Texts.in(Language.ENGLISH))))
                .toList());
    }
}
