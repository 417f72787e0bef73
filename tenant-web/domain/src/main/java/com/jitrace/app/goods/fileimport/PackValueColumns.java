package com.jitrace.app.goods.fileimport;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.extension.PackFieldSet;
import com.jitrace.app.extension.PackFieldType;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.movement.step.ImportableMovementKind;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.measurement.MeasuredColumns;
import com.jitrace.app.measurement.MeasuredHeader;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The columns of a file of movements that hold values for industry packs. Their headers are like {@code luxury.destination}, or the
 * labels of a brand's own fields, and can have a unit.
 */
final class PackValueColumns {
    private PackValueColumns() {}

    /** All that the act can have, so that a column with another header can be matched to one. */
    static List<ImportField> of(ImportTable table, List<PackDescription> packs, ImportableMovementKind act) {
        Map<String, PackField> known = new LinkedHashMap<>();
        packs.stream()
                .flatMap(pack -> ofSteps(pack, act))
                .flatMap(set -> set.fields().stream())
                .forEach(field -> known.putIfAbsent(field.name(), field));
        List<ImportField> fields = new ArrayList<>();
        known.forEach((name, field) -> {
            Predicate<String> labelled = header -> act == ImportableMovementKind.STEP
                    && packs.stream().anyMatch(pack -> hasLabelIn(pack, name, header));
            // "Pressure [bar]" goes before "Pressure (limit)"
            fields.add(ImportField.of(
                    name,
                    BilingualText.by(language -> field.label(language.locale()) + " ("
                            + field.pack().name().in(language) + ")"),
                    List.of(
                            header -> name(header).equals(name)
                                    || name(MeasuredHeader.of(header).name()).equals(name),
                            labelled.and(header -> MeasuredHeader.of(header).fits(field.unit())),
                            labelled)));
        });
        // a misspelt field of a pack counts, so that its rows are refused and its values not dropped
        table.header().stream()
                .filter(header ->
                        !known.containsKey(name(MeasuredHeader.of(header).name())))
                .map(PackValueColumns::name)
                .filter(name -> packs.stream()
                        .anyMatch(pack ->
                                pack.owns(name) && !has(Stream.of(pack.productFields(), pack.lotFields()), name)))
                .distinct()
                .forEach(name -> fields.add(ImportField.of(
                        name,
                        new BilingualText(name, name),
                        List.of(header -> name(header).equals(name)))));

        return fields;
    }

    /** @param fields by the ids of their columns' fields */
    static MeasuredColumns measured(MappedTable file, Map<String, PackField> fields) {
        List<MeasuredColumns.Column> columns = new ArrayList<>();
        fields.forEach((id, field) -> {
            if (file.has(id) && field.type() == PackFieldType.NUMBER) {
                String name = labels(field)
                        .filter(label -> MeasuredHeader.names(file.header(id), label))
                        .findFirst()
                        .orElse(id);
                columns.add(new MeasuredColumns.Column(file.column(id), name, field.unit()));
            }
        });
        return MeasuredColumns.of(file, columns);
    }

    /** Labels of installed packs do not count, because words such as "Kind" occur in other programs' exports. */
    static boolean hasLabel(PackField field, String header) {
        return labels(field)
                .anyMatch(label -> field.type() == PackFieldType.NUMBER
                        ? MeasuredHeader.names(header, label) || header.equals(label + " " + field.unit())
                        : ImportField.spelled(label).test(header));
    }

    private static boolean hasLabelIn(PackDescription pack, String name, String header) {
        return pack.isOwn()
                && ofSteps(pack, ImportableMovementKind.STEP)
                        .flatMap(set -> set.fields().stream())
                        .anyMatch(field -> field.name().equals(name) && hasLabel(field, header));
    }

    private static Stream<String> labels(PackField field) {
        return field.pack().isOwn()
                ? Language.CONSOLE.stream().map(language -> field.label(language.locale()))
                : Stream.empty();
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
        values.keySet().removeIf(field -> !isValue(field));
        return values;
    }

    static boolean isValue(String field) {
        return field.contains(".");
    }
}
