package com.jitrace.app.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.text.MessageFormat;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.ResourceBundle;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TextsTest {
    /** Words that the product never uses: a code can be copied, so the page speaks of the code and the record. */
    private static final List<Pattern> NEVER = List.of(
            Pattern.compile("genuine", Pattern.CASE_INSENSITIVE),
            Pattern.compile("100\\s*%"),
            Pattern.compile("\\bfakes?\\b", Pattern.CASE_INSENSITIVE),
            Pattern.compile("verified by blockchain", Pattern.CASE_INSENSITIVE),
            Pattern.compile("正品|假货|假冒|百分之百|区块链验证"));

    @Test
    void bothLanguagesSayEverything() throws IOException {
        assertThat(keys("zh_CN")).isEqualTo(keys("en"));
    }

    @Test
    void noTextIsEmptyOrUsesAWordWeNeverUse() throws IOException {
        for (String language : List.of("en", "zh_CN")) {
            load(language).forEach((key, text) -> {
                assertThat(text.toString()).as("%s of %s", key, language).isNotBlank();
                for (Pattern never : NEVER) {
                    assertThat(never.matcher(text.toString()).find())
                            .as("%s of %s uses %s: %s", key, language, never, text)
                            .isFalse();
                }
            });
        }
    }

    @Test
    void noTextUsesAWordOfTheDataModel() throws IOException {
        Pattern ours = Pattern.compile(
                "(?i)\\b(submissions?|statements?|commitments?|custodians?|addressees?|runs? of|index|outbox|party|parties)\\b"
                        + "|发件箱|承诺值|索引|保管人");
        for (String language : List.of("en", "zh_CN")) {
            assertThat(load(language).values().stream().map(Object::toString))
                    .filteredOn(ours.asPredicate())
                    .isEmpty();
        }
    }

    @Test
    void noSentenceOfTheConsoleHasMoreThanTwentyWords() {
        assertThat(Texts.AREAS.stream()
                        .filter(area -> !area.equals("reader") && !area.equals("paper"))
                        .map(area -> ResourceBundle.getBundle("com.jitrace.app.text." + area, Locale.ENGLISH))
                        .flatMap(texts -> texts.keySet().stream().map(texts::getString))
                        .flatMap(text -> Stream.of(
                                text.replaceAll("\\{([^{}]|\\{\\d})*}", "x").split("[.?!:;](\\s|$)"))))
                .filteredOn(sentence -> sentence.split(" ").length > 20)
                .isEmpty();
    }

    @Test
    void theBanFindsTheWords() {
        for (String bad : List.of("A Genuine product", "100 % authentic", "a fake", "Verified by Blockchain", "这是正品")) {
            assertThat(NEVER).anyMatch(never -> never.matcher(bad).find());
        }
    }

    @Test
    void bothLanguagesFillInTheSameValues() throws IOException {
        Properties english = load("en");
        Properties chinese = load("zh_CN");
        for (String key : keys("en")) {
            assertThat(new MessageFormat(chinese.getProperty(key)).getFormatsByArgumentIndex().length)
                    .as(key)
                    .isEqualTo(new MessageFormat(english.getProperty(key)).getFormatsByArgumentIndex().length);
            assertThat(english.getProperty(key)).as(key).doesNotContain("'");
        }
    }

    @Test
    void theLanguageIsTheParameterElseTheFirstKnownOfTheHeaderElseEnglish() {
        assertThat(Language.choose(Optional.of("zh-CN"), Optional.of("en"))).isEqualTo(Language.CHINESE);
        assertThat(Language.choose(Optional.of("xx"), Optional.of("fr, zh;q=0.8, en;q=0.5")))
                .isEqualTo(Language.CHINESE);
        assertThat(Language.choose(Optional.empty(), Optional.of("zh;q=0, en"))).isEqualTo(Language.ENGLISH);
        assertThat(Language.choose(Optional.empty(), Optional.of(";;;q=nonsense")))
                .isEqualTo(Language.ENGLISH);
        assertThat(Language.choose(Optional.empty(), Optional.empty())).isEqualTo(Language.ENGLISH);
    }

    @Test
    void anUnknownKeyShowsItself() {
        assertThat(Texts.in(Language.CHINESE).say("no.such.key")).isEqualTo("no.such.key");
        assertThat(Texts.in(Language.CHINESE).say("error.404.title")).isEqualTo("页面不存在");
    }

    /** Counts must be passed as numbers, because {@link MessageFormat} cannot choose by text. */
    @Test
    void oneIsNotSaidAsMany() {
        Texts english = Texts.in(Language.ENGLISH);
        assertThat(english.say("goods.recorded.sell", 1)).startsWith("1 item is recorded as sold;");
        assertThat(english.say("goods.recorded.sell", 10_000)).startsWith("10,000 items are recorded as sold;");
        assertThat(english.say("incoming.result", 0)).isEqualTo("0 items are as expected");
        assertThat(english.say("movements.left-out", 1, "7")).startsWith("1 row was left out: 7.");
        assertThat(english.say("why.history.repeated", 6L, 1L))
                .isEqualTo("The code was checked 6 times, from 1 region.");
        assertThat(english.say("inside.pieces", 1L)).isEqualTo("1 piece");
    }

    /** A choice format uses its first text for everything below its first limit, so a missing text for 0 would show the one for 1. */
    @Test
    void noneIsNotSaidAsOne() throws IOException {
        Properties english = load("en");
        for (String key : english.stringPropertyNames()) {
            assertThat(english.getProperty(key)).as(key).doesNotContainPattern(",choice,(?!0#)");
        }
        assertThat(Texts.in(Language.ENGLISH).say("movements.done", 0)).startsWith("0 items recorded.");
        assertThat(Texts.in(Language.ENGLISH).say("why.history.repeated", 60L, 0L))
                .as("nobody told a region")
                .isEqualTo("The code was checked 60 times.");
        assertThat(Texts.in(Language.CHINESE).say("why.history.repeated", 60L, 0L))
                .isEqualTo("此码已被查询60次。");
        assertThat(Texts.in(Language.CHINESE).say("why.history.repeated", 6L, 2L))
                .isEqualTo("此码已在2个地区被查询6次。");
    }

    private static TreeSet<String> keys(String language) throws IOException {
        return new TreeSet<>(load(language).stringPropertyNames());
    }

    private static Properties load(String language) throws IOException {
        Properties all = new Properties();
        for (String area : Texts.AREAS) {
            Properties texts = new Properties();
            try (Reader file = new InputStreamReader(
                    Objects.requireNonNull(TextsTest.class.getResourceAsStream(
                            "/com/jitrace/app/text/" + area + "_" + language + ".properties")),
                    StandardCharsets.UTF_8)) {
                texts.load(file);
            }
            assertThat(Collections.disjoint(texts.stringPropertyNames(), all.stringPropertyNames()))
                    .as("a key of %s stands in another area too", area)
                    .isTrue();
            all.putAll(texts);
        }
        return all;
    }
}
