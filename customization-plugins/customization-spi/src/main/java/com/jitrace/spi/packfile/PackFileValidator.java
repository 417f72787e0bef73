package com.jitrace.spi.packfile;

import com.jitrace.spi.Act;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.packfile.PackFileFault.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks the meaning of a pack file: its ids, texts and limits, and that each rule can be judged. */
public final class PackFileValidator {
    public static final int FIELDS_MAX = 200;
    public static final int FILE_KINDS_MAX = 30;
    public static final int STEPS_MAX = 30;
    public static final int RULES_MAX = 100;
    public static final int CHOICES_MAX = 50;
    public static final int LABEL_CHARACTERS_MAX = 120;
    public static final int TEXT_CHARACTERS_MAX = 500;
    public static final int UNIT_CHARACTERS_MAX = 12;

    private static final int LANGUAGES_MAX = 20;
    private static final int FAULTS_MAX = 20;
    private static final int ID_CHARACTERS_MAX = 40;
    private static final int STEP_ID_CHARACTERS_MAX = 30;

    /** Who wrote a file. A text pattern can run without end, so only code that the operator has signed may have one. */
    public enum Author {
        BRAND,
        JAR
    }

    private final PackFile file;
    private final Author author;
    private final Facts facts;
    private final List<PackFileFault> faults = new ArrayList<>();
    private final Map<String, FieldDefinition> fieldsById = new HashMap<>();

    private PackFileValidator(PackFile file, Author author) {
        this.file = file;
        this.author = author;
        this.facts = file.facts();
    }

    /** The first faults; empty for a sound file. */
    public static List<PackFileFault> faults(PackFile file, Author author) {
        PackFileValidator validator = new PackFileValidator(file, author);
        validator.checkFile();
        return validator.faults.stream().distinct().limit(FAULTS_MAX).toList();
    }

    private void checkFile() {
        checkOptionalText("name", file.name(), LABEL_CHARACTERS_MAX);
        if (file.allFields().size() > FIELDS_MAX) {
            add("fields", Cause.TOO_MANY, FIELDS_MAX);
        }
        each("fields", file.fields(), FIELDS_MAX, FieldDefinition::id, this::checkField);
        each("files", file.files(), FILE_KINDS_MAX, FileKind::id, (place, kind) -> {
            checkId(place, kind.id(), ID_CHARACTERS_MAX);
            checkText(place + ".label", kind.label(), LABEL_CHARACTERS_MAX);
        });
        each("steps", file.steps(), STEPS_MAX, StepDefinition::id, this::checkStep);
        RuleValidator rules = new RuleValidator(file, facts);
        each("rules", file.rules(), RULES_MAX, RuleDefinition::id, (place, rule) -> {
            checkId(place, rule.id(), ID_CHARACTERS_MAX);
            checkText(place + ".text", rule.text(), TEXT_CHARACTERS_MAX);
            faults.addAll(rules.faults(place, rule));
        });
        each("page", file.page(), FIELDS_MAX + STEPS_MAX + FILE_KINDS_MAX, Function.identity(), (place, name) -> {
            if (facts.find(name).filter(PackFileValidator::canBeShown).isEmpty()) {
                add(place, Cause.NOT_FOR_PAGE, name);
            }
        });
    }

    /** Whether the consumer's page can show it: a value, a step's result or a file. */
    public static boolean canBeShown(Fact fact) {
        return switch (fact.scope()) {
            case PRODUCT, LOT, FILE -> true;
            case LAST -> fact.field().isPresent() || fact.key().equals(Facts.PASSED);
            case SETTING, ITEM, STEP -> false;
        };
    }

    private <T> void each(String list, List<T> all, int max, Function<T, String> id, BiConsumer<String, T> check) {
        if (all.size() > max) {
            add(list, Cause.TOO_MANY, max);
            return;
        }
        Set<String> seen = new HashSet<>();
        for (int index = 0; index < all.size(); index++) {
            String place = PackFileFault.element(list, index);
            if (seen.add(id.apply(all.get(index)))) {
                check.accept(place, all.get(index));
            } else {
                add(place, Cause.REPEATED_ID, id.apply(all.get(index)));
            }
        }
    }

    private void checkStep(String place, StepDefinition step) {
        checkId(place, step.id(), STEP_ID_CHARACTERS_MAX);
        if (isReservedForSteps(step.id())
                && Stream.of(Act.values()).noneMatch(act -> act.id().equals(step.id()))) {
            add(place, Cause.RESERVED_ID, step.id());
        } else if (!step.isOfPlatform()) {
            checkText(place + ".label", step.label(), LABEL_CHARACTERS_MAX);
        }
        step.endedBy().stream()
                .filter(name -> !ProcessStep.PLATFORM_STEPS.contains(name)
                        && file.step(name).isEmpty())
                .forEach(name -> add(place + ".endedBy", Cause.UNKNOWN_STEP, name));
        each(place + ".fields", step.fields(), FIELDS_MAX, FieldDefinition::id, this::checkField);
    }

    /** Whether a step of the pack's own cannot have this id. */
    public static boolean isReservedForSteps(String id) {
        return ProcessStep.PLATFORM_STEPS.contains(id) || RuleDefinition.PLATFORM_POINTS.contains(id);
    }

    private void checkField(String place, FieldDefinition field) {
        boolean ofStep = field.target() == FieldDefinition.Target.STEP;
        checkId(place, field.id(), ID_CHARACTERS_MAX);
        if (ofStep && Facts.isReserved(field.id())) {
            add(place, Cause.RESERVED_ID, field.id());
        } else if (!isAlike(fieldsById.computeIfAbsent(field.id(), id -> field), field)) {
            add(place, Cause.REPEATED_ID, field.id());
        }
        checkText(place + ".label", field.label(), LABEL_CHARACTERS_MAX);
        checkOptionalText(place + ".help", field.help(), TEXT_CHARACTERS_MAX);
        if (field.unit()
                .filter(unit -> field.factType() != FactType.NUMBER || !isLine(unit.symbol(), UNIT_CHARACTERS_MAX))
                .isPresent()) {
            add(place + ".unit", Cause.BAD_UNIT, UNIT_CHARACTERS_MAX);
        }
        if (field.choices().size() > CHOICES_MAX
                || !field.choices().stream().allMatch(choice -> isLine(choice, LABEL_CHARACTERS_MAX))) {
            add(place + ".choices", Cause.BAD_CHOICES, CHOICES_MAX, LABEL_CHARACTERS_MAX);
        }
        field.choiceLabels().values().forEach(label -> checkText(place + ".choices", label, LABEL_CHARACTERS_MAX));
        if (author == Author.BRAND && (field.target() == FieldDefinition.Target.SETTING || hasPattern(field))) {
            add(place, Cause.ONLY_IN_JARS);
        }
        if (!ofStep && (field.file() || field.hasLimit())) {
            add(place, Cause.ONLY_IN_STEPS);
        }
        checkLimits(place, field);
    }

    /** Steps can share a field, because its values have one name. */
    private static boolean isAlike(FieldDefinition one, FieldDefinition other) {
        return one.keepsMeaningOf(other)
                && one.type().equals(other.type())
                && one.label().equals(other.label());
    }

    private static boolean hasPattern(FieldDefinition field) {
        return !field.file()
                && field.type() instanceof ValueType.Text text
                && !text.pattern().equals(FieldDefinition.ANY_TEXT.pattern());
    }

    private void checkLimits(String place, FieldDefinition field) {
        if (!isLimit(field, field.min()) || !isLimit(field, field.max())) {
            add(place, Cause.BAD_LIMIT);
        } else if (field.min() instanceof Operand.Constants min
                && field.max() instanceof Operand.Constants max
                && Operator.ABOVE.holds(FactType.NUMBER, min.values(), max.values())) {
            add(place, Cause.REVERSED_LIMITS);
        }
    }

    private boolean isLimit(FieldDefinition field, Operand limit) {
        return limit.equals(Operand.NONE)
                || (field.factType() == FactType.NUMBER
                        && switch (limit) {
                            case Operand.Constants fixed ->
                                fixed.values().size() == 1
                                        && FactType.NUMBER.isValue(
                                                fixed.values().getFirst());
                            case Operand.OfFact other ->
                                facts.find(other.fact())
                                        .filter(fact ->
                                                fact.scope() == Fact.Scope.PRODUCT && fact.type() == FactType.NUMBER)
                                        .isPresent();
                        });
    }

    private void checkId(String place, String id, int charactersMax) {
        if (id.length() > charactersMax || !id.matches("[a-z][a-z0-9-]*")) {
            add(place + ".id", Cause.BAD_ID, id, charactersMax);
        }
    }

    private void checkOptionalText(String place, LocalizedText text, int charactersMax) {
        if (!text.isEmpty()) {
            checkText(place, text, charactersMax);
        }
    }

    private void checkText(String place, LocalizedText text, int charactersMax) {
        if (text.isEmpty() || !text.byLanguage().values().stream().allMatch(one -> isLine(one, charactersMax))) {
            add(place, Cause.BAD_TEXT, charactersMax);
        }
        if (text.byLanguage().size() > LANGUAGES_MAX) {
            add(place, Cause.TOO_MANY, LANGUAGES_MAX);
        }
        text.byLanguage().keySet().stream()
                .filter(tag -> !tag.matches("([a-z]{2,3}(-[A-Za-z0-9]{2,8}){0,2})?"))
                .forEach(tag -> add(place, Cause.BAD_LANGUAGE, tag));
    }

    private static boolean isLine(String text, int charactersMax) {
        return !text.isBlank()
                && text.length() <= charactersMax
                && text.codePoints()
                        .noneMatch(one -> Character.isISOControl(one) || Character.getType(one) == Character.SURROGATE);
    }

    private void add(String place, Cause cause, Object... arguments) {
        faults.add(PackFileFault.of(place, cause, arguments));
    }
}
