package com.jitrace.app.extension.editing;

import com.jitrace.app.text.BilingualText;
import com.jitrace.spi.Finding;
import com.jitrace.spi.packfile.Condition;
import com.jitrace.spi.packfile.Facts;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.FileKind;
import com.jitrace.spi.packfile.LocalizedText;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.PackFileValidator;
import com.jitrace.spi.packfile.RuleDefinition;
import com.jitrace.spi.packfile.StepDefinition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes that forms make to a pack file. None checks its result. */
public final class PackFileEdits {
    /** @param id "" for a new one */
    public record OwnStepInput(
            String id,
            BilingualText label,
            boolean afterSale,
            List<String> endedBy,
            boolean resultShown,
            boolean closed) {}

    /** @param id "" for a new one */
    public record FileKindInput(
            String id, BilingualText label, boolean shown, boolean closed, boolean certificate, boolean bySuppliers) {}

    /** @param id "" for a new one */
    public record RuleInput(
            String id,
            List<String> at,
            List<Condition> when,
            List<Condition> require,
            Finding.Severity effect,
            BilingualText text) {}

    /** @param id of the part that was added or changed */
    record Edited(PackFile file, String id) {}

    private PackFileEdits() {}

    static Edited field(PackFile file, CustomFieldInput input) {
        String id = RuleSetIdGenerator.id(
                input.id(),
                input.label(),
                "field",
                one -> (!input.step().isEmpty() && Facts.isReserved(one))
                        || file.allFields().stream()
                                .anyMatch(field -> field.id().equals(one)));
        if (input.step().isEmpty()) {
            return new Edited(
                    shown(
                            file.withFields(
                                    put(file.fields(), input.definition(id, file.field(id)), FieldDefinition::id)),
                            input.fact(id),
                            input.shown()),
                    id);
        }
        StepDefinition step = file.step(input.step())
                .orElse(new StepDefinition(input.step(), LocalizedText.EMPTY, false, List.of(), List.of(), false));
        FieldDefinition field = input.definition(id, step.field(id));
        List<StepDefinition> steps = put(
                        file.steps(),
                        step.withFields(put(step.fields(), field, FieldDefinition::id)),
                        StepDefinition::id)
                .stream()
                .map(one ->
                        one.field(id).isPresent() ? one.withFields(put(one.fields(), field, FieldDefinition::id)) : one)
                .toList();
        return new Edited(tidy(shown(file.withSteps(steps), input.fact(id), input.shown())), id);
    }

    static Edited step(PackFile file, OwnStepInput input) {
        String id = RuleSetIdGenerator.id(
                input.id(),
                input.label(),
                "step",
                one -> PackFileValidator.isReservedForSteps(one)
                        || file.step(one).isPresent());
        Optional<StepDefinition> known = file.step(id);
        StepDefinition step = new StepDefinition(
                id,
                RuleSetIdGenerator.text(
                        input.label(), known.map(StepDefinition::label).orElse(LocalizedText.EMPTY)),
                input.afterSale(),
                input.endedBy(),
                known.map(StepDefinition::fields).orElse(List.of()),
                input.closed());
        return new Edited(
                tidy(shown(
                        file.withSteps(put(file.steps(), step, StepDefinition::id)),
                        "last." + id + "." + Facts.PASSED,
                        input.resultShown())),
                id);
    }

    static Edited fileKind(PackFile file, FileKindInput input) {
        String id = RuleSetIdGenerator.id(
                input.id(), input.label(), "file", one -> file.fileKind(one).isPresent());
        FileKind kind = new FileKind(
                id,
                RuleSetIdGenerator.text(
                        input.label(), file.fileKind(id).map(FileKind::label).orElse(LocalizedText.EMPTY)),
                input.closed(),
                input.certificate(),
                input.bySuppliers());
        return new Edited(
                shown(file.withFiles(put(file.files(), kind, FileKind::id)), "file." + id, input.shown()), id);
    }

    /** @param published whose ids stay taken, because they are the codes of refusals and findings */
    static Edited rule(PackFile file, PackFile published, RuleInput input) {
        String id = RuleSetIdGenerator.id(
                input.id(),
                input.text(),
                "rule",
                one -> file.rule(one).or(() -> published.rule(one)).isPresent());
        Optional<RuleDefinition> known = file.rule(id);
        RuleDefinition rule = new RuleDefinition(
                id,
                input.at(),
                input.when(),
                input.require(),
                input.effect(),
                RuleSetIdGenerator.text(
                        input.text(), known.map(RuleDefinition::text).orElse(LocalizedText.EMPTY)),
                known.map(RuleDefinition::arguments).orElse(List.of()));
        return new Edited(file.withRules(put(file.rules(), rule, RuleDefinition::id)), id);
    }

    /** @param part {@code rule.ID}, {@code step.ID}, {@code file.ID} or {@code field.ID} */
    static PackFile without(PackFile file, String part) {
        Predicate<FieldDefinition> stays = field -> !part.equals("field." + field.id());
        return tidy(file.withRules(file.rules().stream()
                        .filter(rule -> !part.equals("rule." + rule.id()))
                        .toList())
                .withFiles(file.files().stream()
                        .filter(kind -> !part.equals("file." + kind.id()))
                        .toList())
                .withFields(file.fields().stream().filter(stays).toList())
                .withSteps(file.steps().stream()
                        .filter(step -> !part.equals("step." + step.id()))
                        .map(step -> step.withFields(
                                step.fields().stream().filter(stays).toList()))
                        .filter(step -> !step.isOfPlatform() || !step.fields().isEmpty())
                        .toList()));
    }

    /** Adds what the other has and this one lacks. */
    static PackFile adding(PackFile file, PackFile other) {
        return completed(file, other, false)
                .withRules(withMissing(file.rules(), other.rules(), RuleDefinition::id, UnaryOperator.identity()))
                .withPage(Stream.concat(file.page().stream(), other.page().stream())
                        .distinct()
                        .toList());
    }

    /** Stored values must keep their labels, so what the file lacks of a published version stays, closed. */
    static PackFile keepingClosed(PackFile file, PackFile published) {
        return completed(file, published, true);
    }

    private static PackFile completed(PackFile file, PackFile other, boolean closed) {
        UnaryOperator<FieldDefinition> field = closed ? FieldDefinition::asClosed : UnaryOperator.identity();
        List<StepDefinition> steps = file.steps().stream()
                .map(step -> step.withFields(withMissing(
                        step.fields(),
                        other.step(step.id()).map(StepDefinition::fields).orElse(List.of()),
                        FieldDefinition::id,
                        field)))
                .toList();
        return file.withFields(withMissing(file.fields(), other.fields(), FieldDefinition::id, field))
                .withFiles(withMissing(
                        file.files(),
                        other.files(),
                        FileKind::id,
                        closed ? FileKind::asClosed : UnaryOperator.identity()))
                .withSteps(withMissing(
                        steps,
                        other.steps(),
                        StepDefinition::id,
                        closed ? StepDefinition::asClosed : UnaryOperator.identity()));
    }

    private static <T> List<T> withMissing(
            List<T> own, List<T> others, Function<T, String> id, UnaryOperator<T> change) {
        Set<String> ids = own.stream().map(id).collect(Collectors.toSet());
        return Stream.concat(
                        own.stream(),
                        others.stream()
                                .filter(one -> !ids.contains(id.apply(one)))
                                .map(change))
                .toList();
    }

    private static <T> List<T> put(List<T> all, T one, Function<T, String> id) {
        List<T> replaced = all.stream()
                .map(known -> id.apply(known).equals(id.apply(one)) ? one : known)
                .toList();
        return withMissing(replaced, List.of(one), id, UnaryOperator.identity());
    }

    private static PackFile shown(PackFile file, String fact, boolean shown) {
        return file.withPage(
                shown
                        ? Stream.concat(file.page().stream(), Stream.of(fact))
                                .distinct()
                                .toList()
                        : file.page().stream()
                                .filter(name -> !name.equals(fact))
                                .toList());
    }

    /** Takes what is gone off the consumer's page. */
    private static PackFile tidy(PackFile file) {
        Facts facts = file.facts();
        return file.withPage(file.page().stream()
                .filter(name -> facts.find(name).isPresent())
                .toList());
    }
}
