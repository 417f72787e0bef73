package com.jitrace.app.passport.writing;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.passport.format.PassportChange;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.version.PassportSchema;
import com.jitrace.app.passport.version.PassportVersion;
import com.jitrace.app.passport.version.PassportVersionCommitter;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.Language;
import com.jitrace.spi.PassportField;
import com.jitrace.spi.PassportType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Turns the changes of one request into new versions or faults. Models must be added before lots, and lots before items. */
final class PassportVersionPlan {
    /** So far beyond its bounds, a value is in a wrong unit. Nearer ones get a warning, because a program may change related values one after the other. */
    private static final BigDecimal REFUSED_BEYOND_FACTOR = BigDecimal.valueOf(100);

    private final DeclaredPassport declared;
    private final PassportSchema schema;
    private final Map<String, PassportField> fields;
    private final Language language;
    private final Function<String, Optional<PassportVersion>> stored;
    private final Map<String, Map<String, String>> valuesByKey = new HashMap<>();
    private final Map<String, Integer> lines = new HashMap<>();
    private final List<PassportVersionCommitter.NewVersion> versions = new ArrayList<>();
    private final List<FieldFault> faults = new ArrayList<>();
    private final List<FieldFault> warnings = new ArrayList<>();

    /** @param stored gives the newest version of a key */
    PassportVersionPlan(
            DeclaredPassport declared, Language language, Function<String, Optional<PassportVersion>> stored) {
        this.declared = declared;
        this.schema = PassportSchema.of(declared);
        this.fields = declared.type().fields().stream().collect(Collectors.toMap(PassportField::id, field -> field));
        this.language = language;
        this.stored = stored;
    }

    List<PassportVersionCommitter.NewVersion> versions() {
        return versions;
    }

    List<FieldFault> faults() {
        return faults;
    }

    List<FieldFault> warnings() {
        return warnings;
    }

    /** Forgets the versions and faults so far, but not what later changes are checked against. */
    void clear() {
        versions.clear();
        faults.clear();
        warnings.clear();
    }

    private Optional<PassportField> field(String id) {
        return Optional.ofNullable(fields.get(id));
    }

    void add(PassportSubject subject, PassportChange change) {
        Consumer<FieldFault> refuse = fault -> faults.add(fault.inLine(change.line()));
        Optional.ofNullable(lines.putIfAbsent(subject.key(), change.line()))
                .ifPresent(first -> refuse.accept(FieldFault.of("subject", "list.twice", first)));
        Optional<PassportVersion> earlier = stored.apply(subject.key());
        Map<String, String> before = earlier.map(PassportVersion::values).orElse(Map.of());
        Map<String, String> values = new TreeMap<>(before);
        new TreeMap<>(change.values()).forEach((id, typed) -> {
            if (typed.isBlank() && (before.containsKey(id) || field(id).isPresent())) {
                values.remove(id);
            } else {
                checked(subject, id, typed, refuse).ifPresent(value -> values.put(id, value));
            }
        });
        valuesByKey.put(subject.key(), values);
        checkRules(subject, id -> !Objects.equals(before.get(id), values.get(id)), refuse);
        if (subject.granularity() == PassportGranularity.ITEM) {
            valuesByKey.remove(subject.key());
        }
        boolean wasArchived = earlier.filter(PassportVersion::archived).isPresent();
        boolean archived = change.archived().orElse(wasArchived);
        if (values.equals(before) && archived == wasArchived) {
            return;
        }
        if (wasArchived && archived) {
            refuse.accept(FieldFault.of("subject", "passports.archived-already"));
        }
        Set<String> outdated = values.entrySet().stream()
                .filter(one -> !isValid(one.getKey(), one.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        versions.add(new PassportVersionCommitter.NewVersion(
                subject,
                earlier.map(version -> schema.keeping(version.schema(), outdated))
                        .orElse(schema),
                values,
                archived));
    }

    private boolean isValid(String id, String value) {
        return field(id)
                .filter(field -> field.attribute().check(value).isEmpty())
                .isPresent();
    }

    private Optional<String> checked(PassportSubject subject, String id, String typed, Consumer<FieldFault> refuse) {
        Optional<PassportField> field = field(id);
        if (field.isEmpty() || (field.get().perItem() && subject.granularity() != PassportGranularity.ITEM)) {
            refuse.accept(
                    FieldFault.of(id, field.isEmpty() ? "passports.field-unknown" : "passports.only-items", label(id)));
            return Optional.empty();
        }
        PackField worded = declared.worded(field.get());
        String value = worded.canonical(typed);
        String help = declared.pack()
                .texts(language.locale())
                .help(worded.attribute())
                .orElse("");
        worded.problems(value)
                .forEach(problem -> refuse.accept(FieldFault.of(
                        id,
                        "passports.value",
                        label(id),
                        (worded.advice(problem, language.locale()) + " " + help).strip())));
        return Optional.of(value).filter(one -> isValid(id, one));
    }

    private void checkRules(PassportSubject subject, Predicate<String> changed, Consumer<FieldFault> refuse) {
        Map<String, String> all = new HashMap<>();
        subject.keys()
                .forEach(key -> all.putAll(valuesByKey.computeIfAbsent(
                        key,
                        above ->
                                stored.apply(above).map(PassportVersion::values).orElse(Map.of()))));
        List<PassportType.Proportion> touched = declared.type().proportions().stream()
                .filter(rule -> rule.fields().stream().anyMatch(changed))
                .toList();
        Function<BigDecimal, Optional<FieldFault>> beyond = factor -> touched.stream()
                .flatMap(rule -> implausible(rule, all, factor).stream())
                .findFirst();
        beyond.apply(REFUSED_BEYOND_FACTOR)
                .ifPresentOrElse(refuse, () -> beyond.apply(BigDecimal.ONE).ifPresent(warnings::add));
        for (PassportType.NotAbove rule : declared.type().rules()) {
            number(all, rule.lower())
                    .ifPresent(lower -> number(all, rule.upper())
                            .filter(upper -> lower.compareTo(upper) > 0)
                            .ifPresent(upper -> refuse.accept(FieldFault.of(
                                    rule.lower(),
                                    "passports.above",
                                    label(rule.lower()),
                                    lower,
                                    label(rule.upper()),
                                    upper))));
        }
    }

    private Optional<FieldFault> implausible(
            PassportType.Proportion rule, Map<String, String> values, BigDecimal factor) {
        List<BigDecimal> numbers = rule.fields().stream()
                .flatMap(id -> number(values, id).stream())
                .toList();
        if (numbers.size() < rule.fields().size()) {
            return Optional.empty();
        }
        BigDecimal product = numbers.stream().skip(1).reduce(BigDecimal.ONE, BigDecimal::multiply);
        BigDecimal least = product.multiply(rule.least()).stripTrailingZeros();
        BigDecimal most = product.multiply(rule.most()).stripTrailingZeros();
        String unit = field(rule.field())
                .flatMap(field -> field.attribute().unit())
                .map(known -> " " + known.symbol())
                .orElse("");
        return numbers.getFirst().multiply(factor).compareTo(least) >= 0
                        && numbers.getFirst().compareTo(most.multiply(factor)) <= 0
                ? Optional.empty()
                : Optional.of(FieldFault.of(
                        rule.field(),
                        "passports.implausible",
                        label(rule.field()),
                        rule.factors().stream().map(this::label).collect(Collectors.joining(" × ")),
                        least.toPlainString(),
                        most.toPlainString() + unit));
    }

    private Optional<BigDecimal> number(Map<String, String> values, String id) {
        return Optional.ofNullable(values.get(id))
                .filter(value -> isValid(id, value))
                .map(BigDecimal::new);
    }

    private String label(String id) {
        return field(id)
                .map(field -> declared.worded(field).label(language.locale()))
                .orElse(id);
    }
}
