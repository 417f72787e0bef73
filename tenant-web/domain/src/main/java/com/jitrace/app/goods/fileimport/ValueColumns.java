package com.jitrace.app.goods.fileimport;

import com.jitrace.app.extension.FieldSet;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.goods.media.FileArchive;
import com.jitrace.app.goods.movement.step.Step;
import com.jitrace.app.goods.movement.step.TableAct;
import com.jitrace.app.organisation.importing.FileCheck;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.FieldFile.FieldRow;
import com.jitrace.app.table.FileField;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The columns of a file of movements that hold values for industry packs. Their headers are like {@code luxury.destination}.
 */
final class ValueColumns {
    private ValueColumns() {}

    /** All that the act can have, so that a column with another header can be matched to one. */
    static List<FileField> of(List<String> header, List<PackDescription> packs, TableAct act) {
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
                .map(ValueColumns::name)
                .filter(name -> packs.stream()
                        .anyMatch(pack ->
                                pack.owns(name) && !has(Stream.of(pack.productFields(), pack.lotFields()), name)))
                .forEach(name -> labels.putIfAbsent(name, new BilingualText(name, name)));
        return labels.entrySet().stream()
                .map(field -> FileField.of(
                        field.getKey(),
                        field.getValue(),
                        List.of(one -> name(one).equals(field.getKey()))))
                .toList();
    }

    private static String name(String header) {
        return SpellingNormaliser.plain(header).toLowerCase(Locale.ROOT);
    }

    private static Stream<FieldSet> ofSteps(PackDescription pack, TableAct act) {
        return act == TableAct.STEP
                ? pack.businessSteps().stream().map(step -> new FieldSet(pack, step.attributes()))
                : Stream.of(pack.stepFields(act.act().written()));
    }

    private static boolean has(Stream<FieldSet> sets, String name) {
        return sets.flatMap(set -> set.fields().stream())
                .anyMatch(field -> field.name().equals(name));
    }

    /** The steps with the hashes of their files in place of the names. A row that names no file of the archive gets a fault. */
    static List<Step> withFiles(List<Step> steps, FileCheck check, List<PackDescription> packs, FileArchive archive) {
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

    private static Step withFiles(Step step, List<String> fields, FileCheck check, FileArchive archive) {
        Map<String, String> values = new HashMap<>(step.values());
        for (String field : fields) {
            if (values.containsKey(field)) {
                switch (archive.find(values.get(field))) {
                    case FileArchive.Found file -> values.put(field, file.hash());
                    case FileArchive.Missing missing ->
                        check.fault(new FieldFault(step.row(), field, missing.why()).withCode("FILE_MISSING"));
                }
            }
        }
        return new Step(step.row(), step.action(), step.goods(), step.where(), step.at(), values);
    }

    /** Without the empty cells. */
    static Map<String, String> in(FieldRow row) {
        Map<String, String> values = row.values();
        values.keySet().removeIf(field -> !field.contains("."));
        return values;
    }
}
