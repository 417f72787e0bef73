package com.jitrace.app.text;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.ibm.icu.lang.UCharacter;
import com.ibm.icu.util.ULocale;
import java.io.Serializable;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Any language, by its tag in BCP 47. The console has two; {@link Languages} has those of the consumers' pages; brands can write in all.
 *
 * @param tag the value for {@code lang="…"} and {@code ?lang=…}
 */
public record Language(String tag) implements Serializable {
    public static final Language ENGLISH = new Language("en");
    public static final Language CHINESE = new Language("zh-CN");

    /** The languages that have every text. */
    public static final List<Language> CONSOLE = List.of(ENGLISH, CHINESE);

    private static final int HEADER_CHARACTERS_MAX = 1_000;
    private static final Pattern TAG = Pattern.compile("(?i)[a-z]{2,3}([-_][a-z]{4})?([-_]([a-z]{2}|[0-9]{3}))?");
    private static final Pattern ACCEPTED = Pattern.compile("(?i)[\\s\"']*(?<tag>\\*|" + TAG.pattern()
            + ")(?![a-z0-9])[^;]*(;\\s*q\\s*=\\s*(?<weight>[0-9]*[.,]?[0-9]+))?");
    private static final Set<String> ISO_CODES = Set.copyOf(List.of(ULocale.getISOLanguages()));

    private static final int CACHED_HEADERS_MAX = 500;
    private static final Cache<String, List<String>> TAGS_BY_HEADER = Caffeine.newBuilder()
            .maximumSize(CACHED_HEADERS_MAX)
            .executor(Runnable::run)
            .build();

    /** Made on first use, because it takes long. */
    private static final class LanguageNames {
        static final Map<String, Language> ALL = new HashMap<>();

        static {
            Stream.concat(
                            ISO_CODES.stream(),
                            Stream.of(ULocale.getAvailableLocales()).map(ULocale::toLanguageTag))
                    .flatMap(tag -> ofTag(tag).stream())
                    .distinct()
                    .sorted(Comparator.comparingInt((Language one) -> one.tag().length())
                            .thenComparing(Language::tag))
                    .forEach(one -> CONSOLE.forEach(
                            reader -> ALL.putIfAbsent(SpellingNormaliser.fold(one.nameIn(reader)), one)));
            ALL.putAll(Map.of("chinese", CHINESE, "中文", CHINESE));
        }

        private LanguageNames() {}
    }

    /** The language with this tag, like "pt_br". English has one form, and Chinese one for each script. */
    public static Optional<Language> ofTag(String typed) {
        if (!TAG.matcher(typed.strip()).matches()) {
            return Optional.empty();
        }
        ULocale read = new ULocale(typed.strip());
        String form = read.getScript().isEmpty() ? read.getCountry() : read.getScript();
        return Optional.of(read.getLanguage()).filter(ISO_CODES::contains).map(code -> switch (code) {
            case "en" -> ENGLISH;
            case "zh" -> ULocale.addLikelySubtags(read).getScript().equals("Hant") ? new Language("zh-TW") : CHINESE;
            default -> new Language(form.isEmpty() ? code : code + "-" + form);
        });
    }

    /** The console's language of {@code ?lang=}, else the first such one of Accept-Language, else English. */
    public static Language choose(Optional<String> parameter, Optional<String> acceptLanguage) {
        return Stream.concat(parameter.stream(), acceptLanguage.stream().flatMap(Language::acceptedTags))
                .flatMap(tag -> named(tag).stream())
                .findFirst()
                .orElse(ENGLISH);
    }

    /** The console's language that this tag is a form of. */
    public static Optional<Language> named(String tag) {
        String code = tag.toLowerCase(Locale.ROOT).split("[-_;,]", 2)[0].trim();
        return CONSOLE.stream().filter(one -> one.code().equals(code)).findFirst();
    }

    /** The language with this tag, or with this name in a language of the console. */
    public static Optional<Language> ofTagOrName(String typed) {
        return ofTag(typed).or(() -> Optional.ofNullable(LanguageNames.ALL.get(SpellingNormaliser.fold(typed))));
    }

    /** The ranges of an Accept-Language header in small letters, best first, without variants and extensions. Unreadable entries are left out. */
    public static Stream<String> acceptedTags(String header) {
        String beginning = header.substring(0, Math.min(header.length(), HEADER_CHARACTERS_MAX));
        return TAGS_BY_HEADER.get(beginning, Language::readTags).stream();
    }

    private static List<String> readTags(String header) {
        // some clients write a weight with a decimal comma
        return Stream.of(header.split("(?<![=][01]),|,(?![0-9])", -1))
                .map(ACCEPTED::matcher)
                .filter(Matcher::lookingAt)
                .flatMap(Language::ranges)
                .filter(range -> range.getWeight() > 0)
                .sorted(Comparator.comparingDouble(Locale.LanguageRange::getWeight)
                        .reversed())
                .map(Locale.LanguageRange::getRange)
                .distinct()
                .toList();
    }

    /** With the other tags of its language, such as "he" for "iw". */
    private static Stream<Locale.LanguageRange> ranges(Matcher entry) {
        double weight = entry.group("weight") == null
                ? 1
                : Math.min(1, Double.parseDouble(entry.group("weight").replace(',', '.')));
        return Locale.LanguageRange.parse(entry.group("tag").replace('_', '-')).stream()
                .map(range -> new Locale.LanguageRange(range.getRange(), weight));
    }

    /** The value in a database. Released versions stored the console's languages by name. */
    public String stored() {
        return equals(ENGLISH) ? "ENGLISH" : equals(CHINESE) ? "CHINESE" : tag;
    }

    public static Language ofStored(String stored) {
        return CONSOLE.stream()
                .filter(one -> one.stored().equals(stored))
                .findFirst()
                .orElse(new Language(stored));
    }

    /** Without script and region: "pt" for pt-BR. */
    public String code() {
        return tag.split("-", 2)[0];
    }

    public Locale locale() {
        return Locale.forLanguageTag(tag);
    }

    /** For numbers and days, with the digits and the calendar that are printed on labels. */
    ULocale formats() {
        return new ULocale(tag + "@calendar=gregorian;numbers=latn");
    }

    /** The language's own name, for the language switch. */
    public String ownName() {
        String name = nameIn(this);
        return UCharacter.toTitleCase(name.charAt(0)) == name.charAt(0)
                ? name
                : name.substring(0, 1).toUpperCase(locale()) + name.substring(1);
    }

    public String nameIn(Language reader) {
        return new ULocale(code().equals("zh") ? "zh-" + script() : tag)
                .getDisplayNameWithDialect(new ULocale(reader.tag));
    }

    /** ISO 15924, like Latn. */
    public String script() {
        return ULocale.addLikelySubtags(new ULocale(tag)).getScript();
    }

    /** The value for {@code dir="…"}. */
    public String direction() {
        return new ULocale(tag).isRightToLeft() ? "rtl" : "ltr";
    }

    /** The console's other language. */
    public Language other() {
        return equals(ENGLISH) ? CHINESE : ENGLISH;
    }

    /** Of these tags its own, else one of the same language, with the same script if possible. */
    Optional<String> nearest(Collection<String> tags) {
        if (tags.contains(tag)) {
            return Optional.of(tag);
        }
        return tags.stream()
                .map(Language::new)
                .filter(one -> one.code().equals(code()))
                .min(Comparator.comparing((Language one) -> !one.script().equals(script()))
                        .thenComparing(Language::tag))
                .map(Language::tag);
    }

    @Override
    public String toString() {
        return tag;
    }
}
