package com.jitrace.app.goods.outcome;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.text.Language;
import com.jitrace.spi.Finding;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "FindingAnswer", description = "What an industry pack says about a step or an item")
public record IndustryPackFindingResponse(
        @Schema(description = "Empty for a finding of the platform")
        String pack,

        Finding.Severity severity,

        @Schema(description = "The pack's own; stable, for programs")
        String code,

        String detail) {
    public static IndustryPackFindingResponse of(PackFinding finding, Language language) {
        return new IndustryPackFindingResponse(
                finding.pack(),
                finding.severity(),
                finding.code(),
                finding.text().in(language));
    }

    /** Returns the findings of a recorded step, or nothing if it has none. */
    public static Optional<List<IndustryPackFindingResponse>> of(RecordingResult.Waiting recorded, Language language) {
        return Optional.of(recorded.findings().stream()
                        .map(finding -> of(finding, language))
                        .toList())
                .filter(findings -> !findings.isEmpty());
    }
}
