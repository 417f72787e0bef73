package com.jitrace.app.web.rest;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Languages;
import jakarta.ws.rs.QueryParam;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/** The language of an answer's sentences: that of {@code ?lang=}, else English. Accept-Language does not count, because programs send it unasked. */
public class ResponseLanguage {
    @QueryParam("lang")
    @Parameter(description = "zh-CN for sentences in Chinese")
    private @Nullable String tag;

    public Language chosen() {
        return Language.choose(Optional.ofNullable(tag), Optional.empty());
    }

    /** For consumers and owners, who have more languages than the console. */
    public Language ofConsumer() {
        return Optional.ofNullable(tag).flatMap(Languages::ofConsumer).orElse(Language.ENGLISH);
    }
}
