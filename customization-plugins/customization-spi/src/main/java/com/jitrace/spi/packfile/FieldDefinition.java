package com.jitrace.spi.packfile;

import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Unit;
import com.jitrace.spi.ValueType;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A field of a product, a lot, a step or the pack's settings.
 *
 * @param file whether its value is the SHA-256 of a file; only in a step
 * @param choiceLabels by value; a choice without one is shown as its value
 * @param closed it takes no new values; stored ones stay readable
 * @param min the lowest value with which its step passes; a lower one is recorded all the same
 */
public record FieldDefinition(
        String id,
        Target target,
        ValueType type,
        boolean file,
        LocalizedText label,
        LocalizedText help,
        Optional<Unit> unit,
        Map<String, LocalizedText> choiceLabels,
        boolean required,
        boolean closed,
        Operand min,
        Operand max) {
    public static final ValueType.Text ANY_TEXT = ValueType.Text.upTo(500);
    public static final ValueType.Decimal ANY_NUMBER = ValueType.Decimal.between("-999999999999", "999999999999", 6);
    public static final ValueType.Day ANY_DAY = new ValueType.Day(LocalDate.of(1000, 1, 1), LocalDate.of(9999, 12, 31));
    public static final ValueType.Text FILE_HASH = new ValueType.Text(64, "[0-9a-f]{64}");
    /** "Mutually defined" in UN/ECE Recommendation 20. */
    public static final String ANY_UNIT = "ZZ";

    public enum Target {
        PRODUCT,
        LOT,
        SETTING,
        STEP
    }

    public FieldDefinition {
        choiceLabels = Map.copyOf(choiceLabels);
    }

    public ProductAttribute attribute(String labelKey) {
        return new ProductAttribute(id, labelKey, type, required && !closed, unit);
    }

    public FactType factType() {
        return file ? FactType.PRESENCE : FactType.of(type);
    }

    /** Empty unless it is a list. */
    public List<String> choices() {
        return type instanceof ValueType.Choice choice ? choice.ids() : List.of();
    }

    public LocalizedText choiceLabel(String value) {
        return choiceLabels.getOrDefault(value, LocalizedText.of(value));
    }

    public boolean hasLimit() {
        return !min.equals(Operand.NONE) || !max.equals(Operand.NONE);
    }

    public FieldDefinition asClosed() {
        return new FieldDefinition(id, target, type, file, label, help, unit, choiceLabels, required, true, min, max);
    }

    /** Whether values that were stored for the other mean the same for this one. */
    public boolean keepsMeaningOf(FieldDefinition other) {
        return target == other.target
                && factType() == other.factType()
                && unit.map(Unit::symbol).equals(other.unit.map(Unit::symbol));
    }
}
