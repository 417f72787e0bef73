package com.jitrace.app.goods.translation;

import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.BrandTranslations;
import com.jitrace.app.text.Language;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A brand's text in one further language, as it was typed. An empty translation removes the stored one. */
public record TranslatedBrandText(String original, String language, String translation) {
    public static final int CHARACTERS_MAX = 4_000;

    public TranslatedBrandText {
        original = original.strip();
        language = Language.ofTag(language).map(Language::tag).orElse(language);
        translation = translation.strip();
    }

    public List<FieldFault> faults() {
        if (Language.ofTag(language).isEmpty()) {
            return List.of(FieldFault.of("language", "translation.language-bad"));
        } else if (original.codePoints().noneMatch(Character::isLetter) || original.length() > CHARACTERS_MAX) {
            return List.of(FieldFault.of("original", "translation.words-bad", CHARACTERS_MAX));
        }
        return translation.length() > CHARACTERS_MAX
                ? List.of(FieldFault.of("translation", "translation.words-bad", CHARACTERS_MAX))
                : List.of();
    }

    /** Names it in a form. */
    public String id() {
        return hashOf(original) + language;
    }

    static String hashOf(String original) {
        return Hash.over(BrandTranslations.key(original).getBytes(StandardCharsets.UTF_8))
                .hex();
    }
}
