package com.jitrace.app.text;

import com.ibm.icu.util.LocaleMatcher;
import com.ibm.icu.util.ULocale;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The languages of the consumers' pages: the console's, one for each file in {@code languages/}, and the operator's. English fills their gaps. */
public final class Languages {
    private static final String ENDING = ".properties";
    private static final int FILE_BYTES_MAX = 1 << 20;

    private static final Pattern FOR_CONSUMERS = Pattern.compile("""
            (verdict|why|note|mark|sale|checks|act|ask|page|origin|journey|locate|compare|place|proof|check|inside|start|report|paper|m|own|owning
            |certificate|owner-message|letter\\.owner|passport|voucher|e-label|recall\\.subject|file\\.kind|passports\\.(granularity|audience)
            |error\\.(400|404|413|503|other|OTHER_BRAND))\\..*
            |answer\\.reference|fact\\.(product|brand|gtin|code)|work\\.(title|text|busy|no-script|wait|unconfirmed)|error\\.(home|reference)
            |legal\\.(terms|privacy|imprint|contact|validators)|packs\\.(own|labelled|reasons-missing|passport|electronic-label)
            |labels\\.(call|certificate|hidden)|trust\\.(title|alone)|(apply|help)\\.title
            |recall\\.remedy|goods\\.city|receiving\\.keyboard|product\\.field\\.description""", Pattern.COMMENTS);

    static final Map<String, String> ENGLISH_TEXTS = ofAreas(Language.ENGLISH);

    private static final Map<String, Map<String, String>> SHIPPED = shipped();

    private static volatile Languages installed = new Languages(SHIPPED);

    /** A language with its own name, which takes too long to look up for each page. */
    public record Option(String tag, String name) {}

    private final Map<String, Map<String, String>> textsByTag;
    private final List<Option> options;
    private final LocaleMatcher matcher;

    private Languages(Map<String, Map<String, String>> textsByTag) {
        this.textsByTag = textsByTag;
        this.options = textsByTag.keySet().stream()
                .map(tag -> new Option(tag, new Language(tag).ownName()))
                .sorted(Comparator.comparing(Option::name))
                .toList();
        this.matcher = LocaleMatcher.builder()
                .setSupportedULocales(textsByTag.keySet().stream()
                        .map(ULocale::forLanguageTag)
                        .toList())
                .setDefaultULocale(ULocale.ENGLISH)
                .build();
    }

    /** In the order of their own names. */
    public static List<Option> options() {
        return installed.options;
    }

    /** Like {@link Language#ownName}, and faster for an installed one. */
    public static String ownName(Language language) {
        return options().stream()
                .filter(option -> option.tag().equals(language.tag()))
                .findFirst()
                .map(Option::name)
                .orElseGet(language::ownName);
    }

    public static List<Language> all() {
        return options().stream().map(option -> new Language(option.tag())).toList();
    }

    /** Whether a language's file has the text with this key. */
    public static boolean isForConsumers(String key) {
        return FOR_CONSUMERS.matcher(key).matches();
    }

    /** The language to store for a consumer: an installed one, else the one asked for, in which brands may still have texts. */
    public static Optional<Language> ofConsumer(String tag) {
        return Language.ofTag(tag)
                .map(asked -> new Language(
                        asked.nearest(installed.textsByTag.keySet()).orElse(asked.code())))
                .or(() -> Language.named(tag));
    }

    /** The first of these that is installed, else one that their readers usually understand, such as Spanish for Galician; else English. */
    static Language best(List<Language> wanted) {
        for (Language language : wanted) {
            Optional<String> tag = language.nearest(installed.textsByTag.keySet());
            if (tag.isPresent()) {
                return new Language(tag.get());
            }
        }
        return new Language(installed
                .matcher
                .getBestMatch(wanted.stream().map(one -> new ULocale(one.tag())).toList())
                .toLanguageTag());
    }

    static Map<String, String> textsOf(Language language) {
        return installed.textsByTag.getOrDefault(language.tag(), ENGLISH_TEXTS);
    }

    /** Lays the files of a folder, which may be missing, over the shipped languages. Returns what was left out, and why. */
    public static List<String> install(Path folder) {
        Map<String, Map<String, String>> all = new TreeMap<>(SHIPPED);
        List<String> faults = new ArrayList<>();
        try (Stream<Path> files = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
            // pt comes before pt-PT, which builds on it
            files.sorted(Comparator.comparingInt(file -> file.toString().length()))
                    .forEach(file -> add(all, file).forEach(fault -> faults.add(file + ": " + fault)));
        } catch (IOException e) {
            faults.add(folder + " cannot be read: " + e);
        }
        installed = new Languages(all);
        return faults;
    }

    private static List<String> add(Map<String, Map<String, String>> all, Path file) {
        Optional<Language> language =
                Language.ofTag(String.valueOf(file.getFileName()).replace(ENDING, ""));
        try {
            if (language.isEmpty() || Files.size(file) > FILE_BYTES_MAX) {
                return List.of(
                        "a language's file is named like nl.properties or pt-PT.properties, and has up to 1 MiB");
            }
            return add(all, language.get(), Files.readString(file));
        } catch (IOException | IllegalArgumentException e) {
            return List.of("it cannot be read as properties in UTF-8: " + e);
        }
    }

    private static List<String> add(Map<String, Map<String, String>> all, Language language, String content)
            throws IOException {
        LanguageFile file = LanguageFile.parse(content, ENGLISH_TEXTS);
        Map<String, String> texts =
                new HashMap<>(language.nearest(all.keySet()).map(all::get).orElse(ENGLISH_TEXTS));
        texts.putAll(file.texts());
        all.put(language.tag(), texts);
        return file.faults();
    }

    /** A class loader cannot list a folder, so it is asked for each language. */
    private static Map<String, Map<String, String>> shipped() {
        Map<String, Map<String, String>> all = new TreeMap<>();
        Language.CONSOLE.forEach(language -> all.put(language.tag(), ofAreas(language)));
        for (String code : Locale.getISOLanguages()) {
            try (InputStream file = Languages.class.getResourceAsStream("languages/" + code + ENDING)) {
                if (file != null) {
                    add(all, new Language(code), new String(file.readAllBytes(), StandardCharsets.UTF_8));
                }
            } catch (IOException e) {
                throw new UncheckedIOException("the language " + code + " cannot be read", e);
            }
        }
        return all;
    }

    private static Map<String, String> ofAreas(Language language) {
        Map<String, String> texts = new HashMap<>();
        for (String area : Texts.AREAS) {
            texts.putAll(ofBundle("com.jitrace.app.text." + area, language, Languages.class.getClassLoader()));
        }
        return Map.copyOf(texts);
    }

    static Map<String, String> ofBundle(String name, Language language, ClassLoader loader) {
        ResourceBundle.Control exact =
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);
        ResourceBundle bundle = ResourceBundle.getBundle(name, language.locale(), loader, exact);
        return bundle.keySet().stream().collect(Collectors.toMap(key -> key, bundle::getString));
    }
}
