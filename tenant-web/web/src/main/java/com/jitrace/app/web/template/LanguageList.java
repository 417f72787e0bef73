package com.jitrace.app.web.template;

import com.ibm.icu.util.ULocale;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Languages;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The languages that facelets offer. */
@Named
@ApplicationScoped
public class LanguageList {
    private final Map<Language, List<Languages.Option>> forBrands = new ConcurrentHashMap<>();

    /** Those of the consumers' pages. */
    public List<Languages.Option> installed() {
        return Languages.options();
    }

    /** Those in which a brand can write, by their names in the console's language. Further forms, like pt-PT, come by file or REST. */
    public List<Languages.Option> forBrands(Texts text) {
        return forBrands.computeIfAbsent(
                text.language(),
                reader -> Stream.concat(Languages.all().stream(), usual())
                        .distinct()
                        .map(language -> new Languages.Option(language.tag(), language.nameIn(reader)))
                        .sorted(Comparator.comparing(Languages.Option::name, Collator.getInstance(reader.locale())))
                        .toList());
    }

    public String name(String tag, Texts text) {
        return Language.ofTag(tag)
                .map(language -> language.nameIn(text.language()))
                .orElse(tag);
    }

    private static Stream<Language> usual() {
        return Stream.concat(
                        Stream.of("zh-TW", "fil"),
                        Stream.of(ULocale.getAvailableLocales())
                                .map(ULocale::getName)
                                .filter(name -> name.length() == 2))
                .flatMap(tag -> Language.ofTag(tag).stream());
    }
}
