package com.jitrace.app.web.rest.quality;

import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.web.rest.RequestValidation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The fields with which a request words a recall. */
public interface RecallTextFields {
    @Schema(description = "For consumers, 1 to 300 characters")
    String reason();

    @Schema(description = "What consumers shall do, 1 to 300 characters")
    String remedy();

    record RecallTranslation(
            @Schema(description = "A tag like fr, pt-BR or zh-CN")
            String language,

            String reason,
            String remedy) implements RecallTextFields {}

    default RecallNotice notice(List<RecallTranslation> translations) {
        if (translations.size() > ProductData.LANGUAGES_MAX) {
            throw RequestValidation.wrongForm(
                    "translations", "a list of at most " + ProductData.LANGUAGES_MAX + " languages");
        }
        Map<String, RecallNotice> byLanguage = new HashMap<>();
        translations.forEach(
                one -> byLanguage.put(RequestValidation.languageTag(one.language()), one.notice(List.of())));
        try {
            return new RecallNotice(reason(), remedy(), byLanguage);
        } catch (IllegalArgumentException e) {
            throw RequestValidation.refuse("NOTICE", "Reason and remedy have 1 to 300 characters each.");
        }
    }
}
