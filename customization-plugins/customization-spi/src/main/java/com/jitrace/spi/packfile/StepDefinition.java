package com.jitrace.spi.packfile;

import com.jitrace.spi.ProcessStep;
import java.util.List;
import java.util.Optional;

/**
 * A step of the pack's own, or the fields that it adds to one of the platform's, such as "ship".
 *
 * @param afterSale whether it may also be recorded for sold items
 * @param endedBy the steps after which it counts as not done
 * @param closed it is not recorded any more; earlier ones still count
 */
public record StepDefinition(
        String id,
        LocalizedText label,
        boolean afterSale,
        List<String> endedBy,
        List<FieldDefinition> fields,
        boolean closed) {
    public StepDefinition {
        endedBy = List.copyOf(endedBy);
        fields = List.copyOf(fields);
    }

    /** Whether it only adds fields to a step of the platform. */
    public boolean isOfPlatform() {
        return ProcessStep.PLATFORM_STEPS.contains(id);
    }

    public boolean hasLimits() {
        return fields.stream().anyMatch(FieldDefinition::hasLimit);
    }

    public Optional<FieldDefinition> field(String fieldId) {
        return fields.stream().filter(field -> field.id().equals(fieldId)).findFirst();
    }

    public StepDefinition withFields(List<FieldDefinition> others) {
        return new StepDefinition(id, label, afterSale, endedBy, others, closed);
    }

    public StepDefinition asClosed() {
        return new StepDefinition(id, label, afterSale, endedBy, fields, true);
    }
}
