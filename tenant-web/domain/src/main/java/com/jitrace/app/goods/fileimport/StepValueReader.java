package com.jitrace.app.goods.fileimport;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.extension.PackFieldType;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.measurement.MeasuredColumns;
import com.jitrace.app.measurement.MeasuredReading;
import com.jitrace.app.measurement.MeasuredText;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.DecimalMark;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.NumberParser;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.spi.BusinessStep;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the business step that each row of a file means, and reads the row's values as that step's fields. */
final class StepValueReader {
    /** The tag by which a partner of several brands names the steps of one. */
    private static final String BRAND_TAG = "@[^.]*";

    private record KnownStep(PackDescription pack, BusinessStep step) {
        String name() {
            return pack.qualified(step.id());
        }

        BilingualText label() {
            return pack.text(step.labelKey());
        }

        boolean isCalled(String typed) {
            return pack.isOwn()
                    && Stream.of(step.id(), label().english(), label().chinese())
                            .map(SpellingNormaliser::fold)
                            .anyMatch(name -> !name.isEmpty() && name.equals(SpellingNormaliser.fold(typed)));
        }
    }

    /** @param fields of one step, by the ids of their columns' fields */
    private record StepColumns(Map<String, PackField> fields, MeasuredColumns measured, boolean unitsDiffer) {}

    private final ImportFileCheck check;
    private final MappedTable file;
    private final List<PackDescription> packs;
    private final List<KnownStep> known;
    private final List<String> valueColumns;
    private final DecimalMark decimalMark;
    private final Map<String, String> stepsByText = new HashMap<>();
    private final Map<String, StepColumns> columnsByStep = new HashMap<>();

    StepValueReader(ImportFileCheck check, List<PackDescription> packs) {
        this.check = check;
        this.file = check.file();
        this.packs = packs;
        this.known = packs.stream()
                .flatMap(pack -> pack.businessSteps().stream().map(step -> new KnownStep(pack, step)))
                .toList();
        this.valueColumns = file.columns().keySet().stream()
                .filter(PackValueColumns::isValue)
                .toList();
        this.decimalMark = valueColumns.isEmpty()
                ? DecimalMark.UNKNOWN
                : DecimalMark.of(
                        file.table(), valueColumns.stream().map(file::column).toList());
    }

    /** Without the rows that have a fault. */
    List<MovementStep> read(List<MovementStep> steps) {
        return steps.stream()
                .map(this::read)
                .filter(step -> !check.hasFault(step.row()))
                .toList();
    }

    private MovementStep read(MovementStep step) {
        FieldRow row = file.row(file.table().row(step.row()));
        MovementAction action = step.action();
        String name = MovementImporter.act(check.options()).act().written();
        if (action instanceof MovementAction.PackStep(String typed, boolean failed)) {
            name = stepsByText.computeIfAbsent(
                    typed.isEmpty() ? check.options().text(MovementImporter.STEP) : typed, this::stepName);
            action = new MovementAction.PackStep(name, failed);
            if (name.isEmpty()) {
                check.fault(row.fault(MovementColumns.STEP, "movements.step-missing")
                        .withCode("STEP_MISSING"));
                return step;
            }
        }
        StepColumns columns = columnsByStep.computeIfAbsent(name.replaceFirst(BRAND_TAG, ""), this::columns);
        Map<String, String> values = new LinkedHashMap<>();
        step.values().forEach((column, text) -> {
            PackField field = columns.fields().get(column);
            if (field == null || field.type() != PackFieldType.NUMBER) {
                values.put(field == null ? column : field.name(), text);
            } else {
                number(row, column, field, columns).ifPresent(number -> values.put(field.name(), number));
            }
        });
        return new MovementStep(step.row(), action, step.goods(), step.where(), step.at(), values);
    }

    private Optional<String> number(FieldRow row, String column, PackField field, StepColumns columns) {
        MeasuredText written = columns.measured().text(row.cells(), file.column(column));
        return switch (field.read(written, decimalMark)) {
            case MeasuredReading.Read read -> {
                // the goods decide which brand's field is meant, and the value is then converted into its unit
                boolean keepsUnit = columns.unitsDiffer() && written.hasUnit();
                yield Optional.of(field.stored(written.text(), read.value()) + (keepsUnit ? " " + field.unit() : ""));
            }
            case MeasuredReading.NoValue none -> Optional.empty();
            case MeasuredReading.Unreadable error -> {
                check.fault(new FieldFault(row.line(), column, error.why())
                        .withCode(error.cause().name()));
                yield Optional.empty();
            }
        };
    }

    /** "" if the text is empty and no step is evident. An unknown name stays, and the rules for movements refuse it. */
    private String stepName(String typed) {
        if (!typed.isEmpty()) {
            return only(known.stream().filter(step -> step.isCalled(typed)))
                    .map(KnownStep::name)
                    .orElse(typed);
        }
        Optional<KnownStep> evident = only(known.stream()
                .filter(step -> valueColumns.isEmpty()
                        ? step.pack().isOwn()
                        : fields(step.name()).size() == valueColumns.size()));
        evident.ifPresent(step ->
                check.note(LocalisableMessage.ofPack(BilingualText.of("movements.step-evident", step.label()))));
        return evident.map(KnownStep::name).orElse("");
    }

    private static Optional<KnownStep> only(Stream<KnownStep> steps) {
        List<KnownStep> all = steps.toList();
        return all.stream()
                .findFirst()
                .filter(first -> all.stream().allMatch(step -> step.name().equals(first.name())));
    }

    private List<PackField> fieldsOf(String step) {
        return packs.stream()
                .flatMap(pack -> pack.stepFields(step).fields().stream())
                .toList();
    }

    /** Steps can have fields with one label, and then share its column. */
    private Map<String, PackField> fields(String step) {
        List<PackField> own = fieldsOf(step);
        Map<String, PackField> fields = new HashMap<>();
        for (String column : valueColumns) {
            own.stream()
                    .filter(field -> field.name().equals(column))
                    .findFirst()
                    .or(() -> own.stream()
                            .filter(field ->
                                    !file.has(field.name()) && PackValueColumns.hasLabel(field, file.header(column)))
                            .findFirst())
                    .ifPresent(field -> fields.put(column, field));
        }
        return fields;
    }

    private StepColumns columns(String step) {
        Map<String, PackField> fields = fields(step);
        List<PackField> all = fieldsOf(step);
        all.stream()
                .filter(field -> field.hasLimit()
                        && fields.values().stream().noneMatch(one -> one.name().equals(field.name())))
                .findFirst()
                .ifPresent(this::askAboutUnusedNumbers);
        boolean unitsDiffer = all.stream()
                .collect(
                        Collectors.groupingBy(PackField::name, Collectors.mapping(PackField::unit, Collectors.toSet())))
                .values()
                .stream()
                .anyMatch(units -> units.size() > 1);
        return new StepColumns(fields, PackValueColumns.measured(file, fields), unitsDiffer);
    }

    /** A value under a header that is not understood would be missing, and good items would fail. */
    private void askAboutUnusedNumbers(PackField missing) {
        file.undecided(header -> !ColumnHeaderDictionary.isKnown(header))
                .filter(column -> file.table()
                        .cells(column)
                        .anyMatch(cell -> !NumberParser.meanings(cell).isEmpty()))
                .findFirst()
                .ifPresent(column -> {
                    check.markUnclear(column);
                    check.fault(FieldFault.worded(
                            "",
                            "VALUE_COLUMN_MISSING",
                            texts -> texts.say(
                                    "movements.value-column-missing",
                                    missing.label(texts.language().locale()),
                                    file.table().name(column))));
                });
    }
}
