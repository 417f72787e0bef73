package com.jitrace.spi;

import java.math.BigDecimal;
import java.text.MessageFormat;
import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The labels, problems and values of one pack in one language. For a missing key, the text is the key itself. */
public final class PackTexts {
    /** Key of the pack's translated name. */
    public static final String NAME = "pack.name";

    private static final MessageBundle PLATFORM = new MessageBundle("com.jitrace.spi.texts");
    private static final int GROUPED_FROM = 10_000;

    private final String name;
    private final Locale language;
    private final Map<String, String> own;
    private final ResourceBundle platform;

    private PackTexts(String name, Locale language, Map<String, String> own) {
        this.name = name;
        this.language = language;
        this.own = own;
        this.platform = PLATFORM.in(
                MessageBundle.LANGUAGES.contains(language) ? language : Locale.ENGLISH,
                PackTexts.class.getClassLoader());
    }

    /**
     * @param language one of {@link MessageBundle#LANGUAGES} or of {@link IndustryPack#languages()}
     * @throws java.util.MissingResourceException when the bundle has no file at all, or none for a further language
     */
    public static PackTexts of(IndustryPack pack, Locale language) {
        // the container may generate a subclass of the pack's class, but its class loader is that of the pack
        ClassLoader loader = pack.getClass().getClassLoader();
        Map<String, String> own = new TreeMap<>();
        pack.messages().ifPresent(messages -> {
            if (!MessageBundle.LANGUAGES.contains(language)) {
                own.putAll(asMap(messages.in(writtenIn(pack, Locale.ENGLISH), loader)));
            }
            own.putAll(asMap(messages.in(writtenIn(pack, language), loader)));
        });
        return new PackTexts(pack.name(), language, Collections.unmodifiableMap(own));
    }

    /** The language that its readers get: for one of the console's that the pack lacks, the first that it has. */
    public static Locale writtenIn(IndustryPack pack, Locale language) {
        if (!MessageBundle.LANGUAGES.contains(language)) {
            return language;
        }
        return Stream.of(List.of(language), MessageBundle.LANGUAGES, pack.languages())
                .flatMap(List::stream)
                .filter(one -> pack.messages()
                        .filter(messages -> messages.has(one, pack.getClass().getClassLoader()))
                        .isPresent())
                .findFirst()
                .orElse(language);
    }

    /** Texts that come from no bundle. */
    public static PackTexts of(String name, Map<String, String> texts, Locale language) {
        return new PackTexts(name, language, Map.copyOf(texts));
    }

    public Locale language() {
        return language;
    }

    public String say(Phrase phrase) {
        return switch (phrase) {
            case Phrase.Key key ->
                key.arguments().isEmpty()
                        ? text(key.key())
                        : new MessageFormat(text(key.key()), language)
                                .format(key.arguments().stream().map(this::say).toArray());
            case Phrase.Plain plain -> plain.text();
            case Phrase.Value value -> format(value.attribute(), value.value());
            case Phrase.Day day ->
                day.day()
                        .format(DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG)
                                .withLocale(language));
        };
    }

    private static Map<String, String> asMap(ResourceBundle bundle) {
        Map<String, String> texts = new TreeMap<>();
        bundle.keySet().forEach(key -> texts.put(key, bundle.getString(key)));
        return Collections.unmodifiableMap(texts);
    }

    /** Every text of the pack by its key, for the panel's parameter {@code msg}. */
    public Map<String, String> all() {
        return own;
    }

    public String name() {
        return own.getOrDefault(NAME, name);
    }

    public String label(ProductAttribute attribute) {
        return text(attribute.labelKey());
    }

    public Optional<String> help(ProductAttribute attribute) {
        return Optional.ofNullable(own.get(attribute.labelKey() + ".help"));
    }

    /** The label of a choice or of a yes/no value; a further language has the latter under {@code value.yes} and {@code value.no}. */
    public String choice(ProductAttribute attribute, String id) {
        return attribute.type() instanceof ValueType.YesNo
                ? own.getOrDefault("value." + id, platform.getString("value." + id))
                : text(attribute.labelKey() + "." + id);
    }

    public String problem(Problem problem) {
        String pattern =
                platform.containsKey(problem.code()) ? platform.getString(problem.code()) : text(problem.code());
        return new MessageFormat(pattern, language).format(problem.arguments().toArray());
    }

    /** A valid value with its unit. Digits are grouped from 10,000 on, so that years stay as they are. */
    public String format(ProductAttribute attribute, String value) {
        String text;
        if (attribute.type() instanceof ValueType.WholeNumber || attribute.type() instanceof ValueType.Decimal) {
            MeasuredValue measured = MeasuredValue.parse(value)
                    .orElseGet(() -> new MeasuredValue(MeasuredValue.Relation.EXACT, new BigDecimal(value)));
            if (measured.equals(MeasuredValue.NOT_DETECTED)) {
                return platform.getString("value.not-detected");
            }
            text = measured.relation().sign() + number(measured.number());
        } else if (attribute.type() instanceof ValueType.Day) {
            text = say(new Phrase.Day(LocalDate.parse(value)));
        } else if (attribute.type() instanceof ValueType.Text) {
            text = value;
        } else {
            text = choice(attribute, value);
        }
        return attribute.unit().map(unit -> text + "\u00a0" + unit.symbol()).orElse(text);
    }

    private String number(BigDecimal value) {
        NumberFormat format = NumberFormat.getNumberInstance(new Locale.Builder()
                .setLocale(language)
                .setUnicodeLocaleKeyword("nu", "latn")
                .build());
        format.setGroupingUsed(value.abs().compareTo(BigDecimal.valueOf(GROUPED_FROM)) >= 0);
        format.setMinimumFractionDigits(Math.max(0, value.scale()));
        format.setMaximumFractionDigits(Math.max(0, value.scale()));
        return format.format(value);
    }

    private String text(String key) {
        return own.getOrDefault(key, key);
    }
}
