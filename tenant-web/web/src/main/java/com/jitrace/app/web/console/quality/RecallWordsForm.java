package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.layout.Here;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a recall says in each language, beside its first words. */
@Named
@RequestScoped
public class RecallWordsForm {
    private final Here here;

    @Inject
    RecallWordsForm(Here here) {
        this.here = here;
    }

    /** Empty when a reason or remedy is missing or too long; a language needs both or none. */
    Optional<RecallNotice> notice(String reason, String remedy) {
        try {
            Map<String, RecallNotice> translations = new HashMap<>();
            for (Language language : Language.values()) {
                String wrong = here.text("reason-" + language.tag());
                String advice = here.text("remedy-" + language.tag());
                if (!(wrong + advice).isEmpty()) {
                    translations.put(language.tag(), new RecallNotice(wrong, advice));
                }
            }
            return Optional.of(new RecallNotice(reason.strip(), remedy.strip(), translations));
        } catch (IllegalArgumentException incomplete) {
            return Optional.empty();
        }
    }

    public List<Language> languages() {
        return List.of(Language.values());
    }
}
