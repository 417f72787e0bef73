package com.jitrace.app.extension.editing;

import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.packfile.Fact;
import com.jitrace.spi.packfile.Facts;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.FileKind;
import com.jitrace.spi.packfile.Operator;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.PackFileFault;
import com.jitrace.spi.packfile.PackFileValidator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds and words what speaks against a brand's pack file. */
final class PackFileFaultFinder {
    private static final Pattern PART = Pattern.compile("(fields|files|steps|rules)\\[(\\d+)](.*)");
    private static final Pattern ROW = Pattern.compile("\\.(when|require)\\[(\\d+)]");

    private PackFileFaultFinder() {}

    /** @param imported whether the place is named as in the JSON, and not as in the forms */
    static List<FieldFault> of(PackFile file, PackFile published, boolean imported) {
        if (file.allFields().size() > PackFileValidator.FIELDS_MAX) {
            return List.of(FieldFault.of("", "fields.too-many", PackFileValidator.FIELDS_MAX));
        }
        List<FieldFault> retyped = file.allFields().stream()
                .filter(field -> published.allFields().stream()
                        .anyMatch(known -> known.id().equals(field.id()) && !field.keepsMeaningOf(known)))
                .map(field -> imported
                        ? FieldFault.of(field.id(), "own-rules.retyped", field.id())
                        : FieldFault.of("type", "fields.fixed"))
                .distinct()
                .toList();
        if (!retyped.isEmpty()) {
            return retyped;
        }
        List<FieldFault> faults = PackFileValidator.faults(file, PackFileValidator.Author.BRAND).stream()
                .map(fault -> worded(fault, texts -> imported ? fault.place() : inForms(file, fault.place(), texts)))
                .toList();
        return faults.isEmpty() ? unsatisfiable(file) : faults;
    }

    /** A rule that requires a closed step or kind of file would stop all new goods. */
    private static List<FieldFault> unsatisfiable(PackFile file) {
        Facts facts = file.facts();
        return file.rules().stream()
                .filter(rule -> rule.require().stream()
                        .anyMatch(row -> row.operator() != Operator.EMPTY
                                && isClosed(file, facts.find(row.fact()).orElseThrow())))
                .map(rule -> FieldFault.worded(
                        "",
                        "own-rules.needs-closed",
                        texts -> texts.say(
                                "own-rules.needs-closed",
                                rule.text().in(texts.language().locale()))))
                .toList();
    }

    private static boolean isClosed(PackFile file, Fact fact) {
        return switch (fact.scope()) {
            case FILE -> file.fileKind(fact.key()).filter(FileKind::closed).isPresent();
            case STEP, LAST ->
                fact.field().filter(FieldDefinition::closed).isPresent()
                        || file.step(fact.step())
                                .filter(step -> step.closed() && !step.isOfPlatform())
                                .isPresent();
            case PRODUCT, LOT, SETTING, ITEM -> false;
        };
    }

    static FieldFault ofImport(PackFileFault fault) {
        return worded(fault, texts -> fault.place());
    }

    private static FieldFault worded(PackFileFault fault, Function<Texts, String> place) {
        String code = "own-rules.fault."
                + fault.cause().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return FieldFault.worded(fault.place(), code, texts -> {
            String cause = texts.say(code, fault.arguments().toArray());
            return place.apply(texts).isEmpty() ? cause : texts.say("packs.labelled", place.apply(texts), cause);
        });
    }

    /** The label of the part, and the number of a rule's row. */
    private static String inForms(PackFile file, String place, Texts texts) {
        Matcher part = PART.matcher(place);
        if (!part.matches()) {
            return "";
        }
        int index = Integer.parseInt(part.group(2)) - 1;
        String label = (switch (part.group(1)) {
                    case "fields" -> file.fields().get(index).label();
                    case "files" -> file.files().get(index).label();
                    case "steps" -> file.steps().get(index).label();
                    default -> file.rules().get(index).text();
                })
                .in(texts.language().locale());
        Matcher row = ROW.matcher(part.group(3));
        return Stream.of(
                        label.isEmpty() ? "" : texts.say("own-rules.quoted", label),
                        row.matches() ? texts.say("own-rules.row." + row.group(1), row.group(2)) : "")
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
