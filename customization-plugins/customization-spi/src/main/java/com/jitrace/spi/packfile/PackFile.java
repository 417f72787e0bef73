package com.jitrace.spi.packfile;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The content of a pack file (docs/customise/own-rules.md). {@link PackFileValidator} says whether it is sound.
 *
 * @param fields of products, lots and settings
 * @param page the facts that the consumer's page shows
 */
public record PackFile(
        LocalizedText name,
        List<FieldDefinition> fields,
        List<FileKind> files,
        List<StepDefinition> steps,
        List<RuleDefinition> rules,
        List<String> page) {
    public static final int FORMAT = 1;
    public static final PackFile EMPTY =
            new PackFile(LocalizedText.EMPTY, List.of(), List.of(), List.of(), List.of(), List.of());

    public PackFile {
        fields = List.copyOf(fields);
        files = List.copyOf(files);
        steps = List.copyOf(steps);
        rules = List.copyOf(rules);
        page = List.copyOf(page);
    }

    public Facts facts() {
        return new Facts(this);
    }

    public Optional<FieldDefinition> field(String id) {
        return fields.stream().filter(field -> field.id().equals(id)).findFirst();
    }

    public Optional<FileKind> fileKind(String id) {
        return files.stream().filter(kind -> kind.id().equals(id)).findFirst();
    }

    public Optional<StepDefinition> step(String id) {
        return steps.stream().filter(step -> step.id().equals(id)).findFirst();
    }

    public Optional<RuleDefinition> rule(String id) {
        return rules.stream().filter(rule -> rule.id().equals(id)).findFirst();
    }

    /** With those of the steps; a field of several steps is in it once for each. */
    public List<FieldDefinition> allFields() {
        return Stream.concat(fields.stream(), steps.stream().flatMap(step -> step.fields().stream()))
                .toList();
    }

    public PackFile withFields(List<FieldDefinition> others) {
        return new PackFile(name, others, files, steps, rules, page);
    }

    public PackFile withFiles(List<FileKind> others) {
        return new PackFile(name, fields, others, steps, rules, page);
    }

    public PackFile withSteps(List<StepDefinition> others) {
        return new PackFile(name, fields, files, others, rules, page);
    }

    public PackFile withRules(List<RuleDefinition> others) {
        return new PackFile(name, fields, files, steps, others, page);
    }

    public PackFile withPage(List<String> others) {
        return new PackFile(name, fields, files, steps, rules, others);
    }
}
