package com.jitrace.app.web.rest;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.text.Language;
import com.jitrace.spi.Finding;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "What an industry pack says about a step or an item")
public record FindingAnswer(
        @Schema(description = "Empty for a finding of the platform")
        String pack,

        Finding.Severity severity,

        @Schema(description = "The pack's own; stable, for programs")
        String code,

        String detail) {
    public static FindingAnswer of(PackFinding finding, Language language) {
        return new FindingAnswer(
                finding.pack(),
                finding.severity(),
                finding.code(),
                finding.text().in(language));
    }

    /** Empty without any. */
    public static Optional<List<FindingAnswer>> of(Recorded.Waiting recorded, Language language) {
        return Answers.unlessEmpty(recorded.findings().stream()
                .map(finding -> of(finding, language))
                .toList());
    }
}
