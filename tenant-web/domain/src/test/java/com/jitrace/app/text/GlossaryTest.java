package com.jitrace.app.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The texts of both languages use the terms of docs/glossary.md. */
class GlossaryTest {
    /** In these texts 编码 means an encoding, or is a name that files and programs depend on. */
    private static final Set<String> EXEMPT = Set.of(
            "evidence.photos-how",
            "link.start",
            "movements.how",
            "passports.no-json",
            "pharma.national-number",
            "table.field.code");

    @Test
    void noTextUsesAWordThatTheGlossaryRulesOut() throws IOException {
        Pattern ruledOut = Pattern.compile(column("not used").stream()
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?i)(", ")s?(?![a-z])")));
        for (Locale locale : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            assertThat(withThoseOfPacks(locale))
                    .filteredOn(text -> !EXEMPT.contains(text.getKey()))
                    .filteredOn(text -> ruledOut.matcher(text.getValue()).find())
                    .isEmpty();
        }
    }

    @Test
    void thePagesUseEveryChineseTerm() throws IOException {
        String all = String.join("\n", texts(Locale.SIMPLIFIED_CHINESE).values());
        assertThat(column("Chinese")).filteredOn(term -> !all.contains(term)).isEmpty();
    }

    @Test
    void aConsumersFirstAnswerDoesNotMentionTheChain() {
        Pattern firstAnswer = Pattern.compile("(verdict|why|note|mismatch|sale|ask|page|journey|act|proof)\\..*");
        Pattern chain = Pattern.compile("(?i)chain|链(?!接)");
        for (Locale locale : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            assertThat(texts(locale).entrySet())
                    .filteredOn(text -> firstAnswer.matcher(text.getKey()).matches())
                    .isNotEmpty()
                    .noneMatch(text -> chain.matcher(text.getValue()).find());
        }
    }

    /** The words in one column of the glossary's first table. */
    private static List<String> column(String name) throws IOException {
        List<List<String>> rows = Files.readAllLines(Path.of("../../docs/glossary.md")).stream()
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> Stream.of(line.split("\\|")).map(String::strip).toList())
                .toList();
        int column = rows.getFirst().indexOf(name);
        List<String> words = rows.stream()
                .skip(2)
                .flatMap(row -> Stream.of(row.get(column).split(", ")))
                .filter(word -> !word.isEmpty())
                .toList();
        assertThat(words).as(name).isNotEmpty();
        return words;
    }

    private static List<Map.Entry<String, String>> withThoseOfPacks(Locale locale) throws IOException {
        List<Map.Entry<String, String>> all = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("../../customization-plugins"))) {
            for (Path file : files.filter(
                            one -> one.toString().matches(".*-pack/src/main/.*_" + locale + "\\.properties"))
                    .toList()) {
                Properties ofPack = new Properties();
                ofPack.load(new StringReader(Files.readString(file)));
                ofPack.stringPropertyNames().forEach(key -> all.add(Map.entry(key, ofPack.getProperty(key))));
            }
        }
        assertThat(all).as("texts of packs").isNotEmpty();
        all.addAll(texts(locale).entrySet());
        return all;
    }

    private static Map<String, String> texts(Locale locale) {
        Map<String, String> texts = new TreeMap<>();
        for (String area : Texts.AREAS) {
            ResourceBundle bundle = ResourceBundle.getBundle("com.jitrace.app.text." + area, locale);
            bundle.keySet().forEach(key -> texts.put(key, bundle.getString(key)));
        }
        return texts;
    }
}
