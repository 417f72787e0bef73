package com.jitrace.app.goods.fileimport;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.extension.PackFieldSet;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.movement.step.ImportableMovementKind;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.spi.Unit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The columns of a file of movements that hold values for industry packs. Their headers are like {@code luxury.destination}.
 */
final class PackValueColumns {
    private PackValueColumns() {}

    /** All that the act can have, so that a column with another header can be matched to one. */
    static List<ImportField> of(List<String> header, List<PackDescription> packs, ImportableMovementKind act) {
        Map<String, BilingualText> labels = new LinkedHashMap<>();
        packs.stream()
                .flatMap(pack -> ofSteps(pack, act))
                .flatMap(set -> set.fields().stream())
                .forEach(field -> labels.put(
                        field.name(),
                        BilingualText.by(language -> field.label(language.locale()) + " ("
                                + field.pack().name().in(language) + ")")));
        // a misspelt field of a pack counts, so that its rows are refused and its values not dropped
        header.stream()
                .map(PackValueColumns::name)
                .filter(name -> packs.stream()
                        .anyMatch(pack ->
                                pack.owns(name) && !has(Stream.of(pack.productFields(), pack.lotFields()), name)))
                .forEach(name -> labels.putIfAbsent(name, new BilingualText(name, name)));
        Map<String, String> byLabel = act == ImportableMovementKind.STEP ? fieldsByLabel(packs) : Map.of();
        return labels.entrySet().stream()
                .map(field -> ImportField.of(
                        field.getKey(),
                        field.getValue(),
                        List.of(
                                one -> name(one).equals(field.getKey()),
                                one -> field.getKey().equals(byLabel.get(SpellingNormaliser.fold(one))))))
                .toList();
    }

    /** The names of the fields of the brands' own steps by their folded labels, alone and with their units. */
    private static Map<String, String> fieldsByLabel(List<PackDescription> packs) {
        return unique(packs.stream()
                .filter(PackDescription::isOwn)
                .flatMap(pack -> ofSteps(pack, ImportableMovementKind.STEP))
                .flatMap(set -> set.fields().stream())
                .flatMap(field -> Language.CONSOLE.stream()
                        .map(language -> field.label(language.locale()))
                        .flatMap(label -> Stream.of(
                                label,
                                label
                                        + field.attribute()
                                                .unit()
                                                .map(Unit::symbol)
                                                .orElse("")))
                        .map(label -> Map.entry(label, field.name()))));
    }

    /** The same steps, with the name of each of the brands' own steps in place of its label. */
    static List<MovementStep> withStepNames(List<MovementStep> steps, List<PackDescription> packs) {
        Map<String, String> byLabel = unique(packs.stream()
                .filter(PackDescription::isOwn)
                .flatMap(pack -> pack.businessSteps().stream()
                        .flatMap(step -> Language.CONSOLE.stream()
                                .map(language -> Map.entry(
                                        pack.text(step.labelKey()).in(language), pack.qualified(step.id()))))));
        return steps.stream()
                .map(step -> step.action() instanceof MovementAction.PackStep(String typed, boolean failed)
                        ? new MovementStep(
                                step.row(),
                                new MovementAction.PackStep(
                                        byLabel.getOrDefault(SpellingNormaliser.fold(typed), typed), failed),
                                step.goods(),
                                step.where(),
                                step.at(),
                                step.values())
                        : step)
                .toList();
    }

    /** Folds the labels, and leaves out those that several names have. */
    private static Map<String, String> unique(Stream<Map.Entry<String, String>> namesByLabel) {
        Map<String, String> names = namesByLabel.collect(Collectors.toMap(
                label -> SpellingNormaliser.fold(label.getKey()),
                Map.Entry::getValue,
                (one, other) -> one.equals(other) ? one : "",
                HashMap::new));
        names.entrySet()
                .removeIf(label -> label.getKey().isEmpty() || label.getValue().isEmpty());
        return names;
    }

    private static String name(String header) {
        return SpellingNormaliser.plain(header).toLowerCase(Locale.ROOT);
    }

    private static Stream<PackFieldSet> ofSteps(PackDescription pack, ImportableMovementKind act) {
        return act == ImportableMovementKind.STEP
                ? pack.businessSteps().stream().map(step -> new PackFieldSet(pack, step.attributes()))
                : Stream.of(pack.stepFields(act.act().written()));
    }

    private static boolean has(Stream<PackFieldSet> sets, String name) {
        return sets.flatMap(set -> set.fields().stream())
                .anyMatch(field -> field.name().equals(name));
    }

    /** The steps with the hashes of their files in place of the names. A row that names no file of the archive gets a fault. */
    static List<MovementStep> withFiles(
            List<MovementStep> steps, ImportFileCheck check, List<PackDescription> packs, UploadedZip archive) {
        List<String> fields = packs.stream()
                .flatMap(pack -> ofSteps(pack, MovementImporter.act(check.options())))
                .flatMap(set -> set.fields().stream())
                .filter(PackField::isFile)
                .map(PackField::name)
                .distinct()
                .toList();
        return fields.isEmpty() || !archive.wasSent()
                ? steps
                : steps.stream()
                        .map(step -> withFiles(step, fields, check, archive))
                        .toList();
    }

    private static MovementStep withFiles(
            MovementStep step, List<String> fields, ImportFileCheck check, UploadedZip archive) {
        Map<String, String> values = new HashMap<>(step.values());
        for (String field : fields) {
            if (values.containsKey(field)) {
                switch (archive.find(values.get(field))) {
                    case UploadedZip.Found file -> values.put(field, file.hash());
                    case UploadedZip.Missing missing ->
                        check.fault(new FieldFault(step.row(), field, missing.why()).withCode("FILE_MISSING"));
                }
            }
        }
        return new MovementStep(step.row(), step.action(), step.goods(), step.where(), step.at(), values);
    }

    /** Without the empty cells. */
    static Map<String, String> in(FieldRow row) {
        Map<String, String> values = row.values();
        values.keySet().removeIf(field -> !field.contains("."));
        return values;
    }
}
