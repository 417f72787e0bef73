package com.jitrace.app.passport.reading;

import com.jitrace.app.extension.InstalledPackRegistry;
import com.jitrace.app.goods.translation.BrandTextTranslationRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.passport.version.Passport;
import com.jitrace.app.text.BrandTranslations;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Finds a passport's words for its reader. A version stores its labels in the console's languages and each value once, so that its hash needs no others. */
@ApplicationScoped
public class PassportTranslator {
    /**
     * @param labels the installed pack's texts, by their English wording; a label that the pack has changed since stays as it was stored
     * @param values the brand's translations
     */
    public record PassportWords(Map<String, String> labels, BrandTranslations values) {
        public String label(String stored) {
            return labels.getOrDefault(stored, stored);
        }
    }

    private final InstalledPackRegistry installedPackRegistry;
    private final BrandTextTranslationRepository brandTextTranslationRepository;
    private final Databases databases;

    @Inject
    PassportTranslator(
            InstalledPackRegistry installedPackRegistry,
            BrandTextTranslationRepository brandTextTranslationRepository,
            Databases databases) {
        this.databases = databases;
        this.installedPackRegistry = installedPackRegistry;
        this.brandTextTranslationRepository = brandTextTranslationRepository;
    }

    public PassportWords of(Passport passport, Language language) {
        Map<String, String> labels = new HashMap<>();
        installedPackRegistry
                .find(passport.newest().schema().pack())
                .filter(pack -> !Language.CONSOLE.contains(language))
                .ifPresent(pack -> {
                    Map<String, String> english = new HashMap<>(Map.of("value.yes", "Yes", "value.no", "No"));
                    english.putAll(pack.texts(Locale.ENGLISH).all());
                    pack.texts(language.locale()).all().forEach((key, text) -> {
                        String original = english.getOrDefault(key, text);
                        if (!original.equals(text)) {
                            labels.put(original, text);
                        }
                    });
                });
        return new PassportWords(
                labels,
                databases.readOnly(
                        passport.subject().brand(),
                        () -> brandTextTranslationRepository.cached(passport.values().stream()
                                .map(Passport.FieldValue::value)
                                .toList())));
    }
}
