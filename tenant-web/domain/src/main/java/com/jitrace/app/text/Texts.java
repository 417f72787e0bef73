package com.jitrace.app.text;

import com.ibm.icu.text.MessageFormat;
import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The product's texts for one reader. The console's languages have one file for each area, and a key is in one area only. */
public final class Texts {
    static final List<String> AREAS = List.of(
            "alerts",
            "guidance",
            "monthly",
            "campaigns",
            "cases",
            "attachments",
            "catalogue",
            "checking",
            "codes",
            "connections",
            "console",
            "customers",
            "delivery",
            "disputes",
            "ownkey",
            "flows",
            "goods",
            "inputs",
            "insight",
            "labels",
            "line",
            "market",
            "materials",
            "owner",
            "ownercare",
            "ownrules",
            "packs",
            "paper",
            "parts",
            "passports",
            "people",
            "quality",
            "supply",
            "reader",
            "rights",
            "restore",
            "routes",
            "sdk",
            "transports",
            "trade");
    private static final Logger LOG = Logger.getLogger(Texts.class.getName());

    private final Language language;
    private final List<Language> wanted;
    private final Map<String, String> texts;

    private Texts(List<Language> wanted) {
        this.language = Languages.best(wanted);
        this.wanted = wanted;
        this.texts = Languages.textsOf(language);
    }

    private Texts(Texts others, Map<String, String> texts) {
        this.language = others.language;
        this.wanted = others.wanted;
        this.texts = texts;
    }

    /** Adds the texts of a module outside the application, which has its own bundle for each language of the console. */
    public Texts with(String bundleName, ClassLoader loader) {
        Map<String, String> all = new HashMap<>(texts);
        all.putAll(Languages.ofBundle(bundleName, language, loader));
        return new Texts(this, all);
    }

    /** In the nearest installed language. */
    public static Texts in(Language language) {
        return new Texts(List.of(language));
    }

    /** For a consumer's request. A {@code ?lang=} that only repeats what the browser would get keeps the browser's further wishes. */
    public static Texts forConsumer(Optional<String> parameter, Optional<String> acceptLanguage) {
        Texts ofBrowser = forTags(acceptLanguage.stream().flatMap(Language::acceptedTags));
        return parameter
                .flatMap(tag -> Language.ofTag(tag).or(() -> Language.named(tag)))
                .filter(chosen -> !chosen.equals(ofBrowser.language))
                .map(chosen -> new Texts(Stream.concat(Stream.of(chosen), ofBrowser.wanted.stream())
                        .toList()))
                .orElse(ofBrowser);
    }

    /** @param tags of the reader's languages, best first */
    public static Texts forTags(Stream<String> tags) {
        return new Texts(
                tags.flatMap(tag -> Language.ofTag(tag).stream()).distinct().toList());
    }

    /**
     * The tag of the translation that this reader gets of a brand's text; empty for the original. Languages that the reader prefers to the page's
     * count, although they are not installed. Readers of Chinese get the original before English, because that is usually Chinese then.
     */
    public Optional<String> pick(Collection<String> tags) {
        if (tags.isEmpty()) {
            return Optional.empty();
        }
        return Stream.of(
                        wanted.stream().takeWhile(one -> !one.code().equals(language.code())),
                        wanted.stream().filter(one -> one.code().equals(language.code())),
                        Stream.of(language, Language.named(language.tag()).orElse(Language.ENGLISH)))
                .flatMap(some -> some)
                .flatMap(one ->
                        one
                                .nearest(tags)
                                .filter(tag -> !one.equals(Language.CHINESE) || tag.equals(one.tag()))
                                .stream())
                .findFirst();
    }

    /** The same for a text whose original is known. One in Chinese comes before the languages that the reader wants less. */
    public Optional<String> pick(Collection<String> tags, String original) {
        int place = wanted.indexOf(Language.CHINESE);
        return pick(tags)
                .filter(tag -> place < 0
                        || tag.equals(Language.CHINESE.tag())
                        || wanted.subList(0, place).stream()
                                .anyMatch(one -> one.nearest(List.of(tag)).isPresent())
                        || original.codePoints()
                                .noneMatch(c -> Character.UnicodeScript.of(c) == Character.UnicodeScript.HAN));
    }

    /** The installed language that the texts are in. */
    public Language language() {
        return language;
    }

    public boolean has(String key) {
        return texts.containsKey(key);
    }

    /** The text with its arguments {0}, {1}…; an unknown key is returned unchanged, so that a missing text never breaks a page. */
    public String say(String key, Object... values) {
        String text = texts.get(key);
        return text == null ? key : fill(key, text, values);
    }

    /** The same for a text that counts the items of one product, in its {@linkplain ChineseMeasureWord unit} or with "". */
    public String sayCounting(String unit, String key, Object... values) {
        String text = texts.get(key);
        if (text == null || unit.isEmpty()) {
            return say(key, values);
        }
        Object[] withUnit = Stream.concat(Stream.of(values), Stream.of(unit)).toArray();
        return fill(key, ChineseMeasureWord.asPlaceholder(text, values.length), withUnit);
    }

    private String fill(String key, String text, Object[] values) {
        if (text.indexOf('{') < 0) {
            return text;
        }
        Object[] arguments = Stream.of(values)
                .map(value -> value instanceof BilingualText words ? words.in(language) : value)
                .toArray();
        try {
            return TextFormats.message(text, language, arguments);
        } catch (IllegalArgumentException e) {
            // an operator's text may ask for the plural of what is no number
            LOG.log(Level.WARNING, "the text " + key + " in " + language + " does not fit its values", e);
            return new MessageFormat(Languages.ENGLISH_TEXTS.get(key), Locale.ENGLISH).format(arguments);
        }
    }

    /** The texts whose keys begin like this, with their placeholders, for scripts that fill them in. */
    public Map<String, String> startingWith(String prefix) {
        return texts.entrySet().stream()
                .filter(text -> text.getKey().startsWith(prefix))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** What separates two sentences: nothing in Chinese and Japanese, whose full stop brings its own space. */
    public String betweenSentences() {
        return Set.of("zh", "ja").contains(language.locale().getLanguage()) ? "" : " ";
    }

    /** A number with the language's separators: 98,884. */
    public String number(long count) {
        return NumberFormat.getIntegerInstance(language.locale()).format(count);
    }

    /** Like "October 5, 2026". */
    public String day(LocalDate day) {
        return TextFormats.day(day, language);
    }

    /** Like "October 2026". */
    public String month(YearMonth month) {
        return TextFormats.month(month, language);
    }
}
