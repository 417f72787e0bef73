package com.jitrace.app.extension.editing;

import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.BilingualText;
import com.jitrace.spi.Unit;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.packfile.FactType;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.LocalizedText;
import com.jitrace.spi.packfile.Operand;
import com.jitrace.spi.packfile.PackFileValidator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A field as a form or a program states it.
 *
 * @param id "" for a new one, whose id is made from its label
 * @param step whose field it is; "" for one of products or lots
 * @param choices each is stored as it is written
 * @param shown whether the consumer's page has it
 */
public record CustomFieldInput(
        String id,
        FieldDefinition.Target target,
        String step,
        FactType type,
        BilingualText label,
        String unit,
        List<String> choices,
        boolean required,
        boolean shown,
        boolean closed,
        Operand min,
        Operand max) {
    /** {@link FactType#PRESENCE} stands for a file. */
    public static final List<FactType> TYPES =
            List.of(FactType.TEXT, FactType.NUMBER, FactType.DAY, FactType.YES_NO, FactType.CHOICE, FactType.PRESENCE);

    public CustomFieldInput {
        unit = RuleSetIdGenerator.line(unit);
        choices = choices.stream()
                .map(RuleSetIdGenerator::line)
                .filter(choice -> !choice.isEmpty())
                .distinct()
                .toList();
    }

    CustomFieldInput withId(String other) {
        return new CustomFieldInput(other, target, step, type, label, unit, choices, required, shown, closed, min, max);
    }

    List<FieldFault> faults() {
        int labelMax = PackFileValidator.LABEL_CHARACTERS_MAX;
        List<FieldFault> faults = new ArrayList<>();
        if (!id.matches("([a-z][a-z0-9-]{0,39})?")) {
            faults.add(FieldFault.of("id", "fields.id-bad"));
        }
        LocalizedText words = RuleSetIdGenerator.text(label, LocalizedText.EMPTY);
        if (words.isEmpty() || words.byLanguage().values().stream().anyMatch(one -> one.length() > labelMax)) {
            faults.add(FieldFault.of("label", "fields.label-bad", labelMax));
        }
        if (unit.length() > (type == FactType.NUMBER ? PackFileValidator.UNIT_CHARACTERS_MAX : 0)) {
            faults.add(FieldFault.of("unit", "fields.unit-bad", PackFileValidator.UNIT_CHARACTERS_MAX));
        }
        if ((type == FactType.CHOICE) == choices.isEmpty()
                || choices.size() > PackFileValidator.CHOICES_MAX
                || choices.stream().anyMatch(choice -> choice.length() > labelMax)) {
            faults.add(FieldFault.of("choices", "fields.choices-bad", PackFileValidator.CHOICES_MAX, labelMax));
        }
        return faults;
    }

    /** Keeps what only a file can state of a known field, such as its range and its help. */
    FieldDefinition definition(String fieldId, Optional<FieldDefinition> known) {
        Map<String, LocalizedText> choiceLabels =
                new HashMap<>(known.map(FieldDefinition::choiceLabels).orElse(Map.of()));
        choiceLabels.keySet().retainAll(choices);
        return new FieldDefinition(
                fieldId,
                target,
                known.filter(one -> one.factType() == type && type != FactType.CHOICE)
                        .map(FieldDefinition::type)
                        .orElseGet(this::valueType),
                type == FactType.PRESENCE,
                RuleSetIdGenerator.text(label, known.map(FieldDefinition::label).orElse(LocalizedText.EMPTY)),
                known.map(FieldDefinition::help).orElse(LocalizedText.EMPTY),
                unit.isEmpty()
                        ? Optional.empty()
                        : known.flatMap(FieldDefinition::unit)
                                .filter(one -> one.symbol().equals(unit))
                                .or(() -> Optional.of(new Unit(FieldDefinition.ANY_UNIT, unit))),
                choiceLabels,
                required,
                closed,
                min,
                max);
    }

    private ValueType valueType() {
        return switch (type) {
            case NUMBER -> FieldDefinition.ANY_NUMBER;
            case DAY -> FieldDefinition.ANY_DAY;
            case YES_NO -> new ValueType.YesNo();
            case CHOICE -> new ValueType.Choice(choices);
            case PRESENCE -> FieldDefinition.FILE_HASH;
            case TEXT, COUNTRY, REGION, GTIN -> FieldDefinition.ANY_TEXT;
        };
    }

    /** The name of its fact on the consumer's page. */
    String fact(String fieldId) {
        return fact(target, step, fieldId);
    }

    /** The same for any field. */
    public static String fact(FieldDefinition.Target target, String step, String fieldId) {
        return (step.isEmpty() ? target.name().toLowerCase(Locale.ROOT) : "last." + step) + "." + fieldId;
    }
}
