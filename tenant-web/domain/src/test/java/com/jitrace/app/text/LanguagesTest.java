package com.jitrace.app.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.icu.text.MessagePattern;
import com.ibm.icu.text.PluralRules;
import com.jitrace.app.geo.Regions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class LanguagesTest {
    private static final Path SHIPPED = Path.of("src/main/resources/com/jitrace/app/text/languages");

    static List<Language> translated() {
        return Stream.of("ar", "de", "es", "fr", "it", "ja", "ko", "pt")
                .map(Language::new)
                .toList();
    }

    private static LanguageFile file(Language language) throws IOException {
        return LanguageFile.parse(Files.readString(SHIPPED.resolve(language + ".properties")), Languages.ENGLISH_TEXTS);
    }

    @ParameterizedTest
    @MethodSource("translated")
    void aShippedLanguageHasEachTextWithItsPlaceholdersAndNoEnglishSentence(Language language) throws IOException {
        LanguageFile file = file(language);
        assertThat(Languages.all()).contains(language);
        assertThat(file.faults()).isEmpty();
        assertThat(Languages.ENGLISH_TEXTS.keySet())
                .filteredOn(
                        key -> Languages.isForConsumers(key) && !file.texts().containsKey(key))
                .isEmpty();
        assertThat(file.texts().values())
                .filteredOn(Pattern.compile("(?i)(?<!\\p{L})(the|this|is|of|and|your|not)(?!\\p{L})")
                        .asPredicate())
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("translated")
    void eachPluralHasTheFormsOfItsLanguage(Language language) throws IOException {
        PluralRules rules = PluralRules.forLocale(language.locale());
        Set<String> needed =
                IntStream.range(0, 1_000).mapToObj(count -> rules.select(count)).collect(Collectors.toSet());
        file(language).texts().forEach((key, text) -> {
            MessagePattern pattern = new MessagePattern(text);
            for (int i = 0; i < pattern.countParts(); i++) {
                if (pattern.getPartType(i) == MessagePattern.Part.Type.ARG_START
                        && pattern.getPart(i).getArgType().hasPluralStyle()) {
                    assertThat(IntStream.range(i, pattern.getLimitPartIndex(i))
                                    .mapToObj(pattern::getPart)
                                    .map(pattern::getSubstring))
                            .as(key)
                            .containsAll(needed);
                }
            }
        });
    }

    @Test
    void countsDaysAndPlacesAreWrittenAsTheLanguageDoes() {
        Texts arabic = Texts.in(new Language("ar"));
        Texts german = Texts.in(new Language("de"));
        assertThat(Stream.of(1, 2, 3, 11).map(count -> arabic.say("inside.pieces", count)))
                .containsExactly("قطعة واحدة", "قطعتان", "3 قطع", "11 قطعة");
        assertThat(german.say("why.history.repeated", 1_200, 1))
                .isEqualTo("Der Code wurde 1.200-mal geprüft, aus 1 Region.");
        assertThat(arabic.day(LocalDate.of(2026, 10, 5))).isEqualTo("5 أكتوبر 2026");
        assertThat(Regions.name("DE-BY", german.language())).isEqualTo("Bayern, Deutschland");
        assertThat(Languages.options()).extracting(Languages.Option::name).contains("English", "Français", "简体中文");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "|de-AT, en;q=0.8|de",
                "ja|de|ja",
                "xx|pt-PT|pt",
                "|nl, fr;q=0.5|fr",
                "|zh-TW|zh-CN",
                "|gl|es",
                "|nl|en",
                "|;;q=|en",
                "en|ko|en",
                "||en"
            })
    void theNearestLanguageIsChosen(String parameter, String header, String tag) {
        assertThat(Texts.forConsumer(Optional.ofNullable(parameter), Optional.ofNullable(header))
                        .language()
                        .tag())
                .isEqualTo(tag);
    }

    @Test
    void anOperatorAddsAndCorrectsLanguagesAndHearsOfEachBadText(@TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("nl.properties"),
                "page.picture=foto's '{0}', {1}\nverdict.RECALLED.text={0}\nnav.brand=Merk\npage.ask={0");
        Files.writeString(folder.resolve("de.properties"), "page.journey=Reise\npage.code={0,plural,other{#}}");
        Files.writeString(folder.resolve("dutch.properties"), "");
        try {
            assertThat(Languages.install(folder))
                    .hasSize(4)
                    .anyMatch(fault ->
                            fault.endsWith("verdict.RECALLED.text must have the placeholders [{0}, {1}, {2}]"));
            Texts dutch = Texts.forConsumer(Optional.empty(), Optional.of("nl-BE"));
            assertThat(dutch.say("page.picture", "Thee", 1)).isEqualTo("foto’s ’Thee’, 1");
            assertThat(dutch.say("page.journey")).isEqualTo("Its journey");
            Texts german = Texts.in(new Language("de"));
            assertThat(List.of(german.say("page.journey"), german.say("page.language"), german.say("page.code", "X")))
                    .containsExactly("Reise", "Sprache", "Code X");
        } finally {
            Languages.install(folder.resolve("none"));
        }
    }
}
