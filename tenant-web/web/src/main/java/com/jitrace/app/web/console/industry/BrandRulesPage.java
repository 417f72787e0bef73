package com.jitrace.app.web.console.industry;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.editing.CustomFieldInput;
import com.jitrace.app.extension.editing.PackRuleWording;
import com.jitrace.app.extension.editing.RuleSetDraftService;
import com.jitrace.app.extension.editing.RuleSetPublicationService;
import com.jitrace.app.extension.editing.RuleSetService;
import com.jitrace.app.extension.ruleset.RuleDryRunResult;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.spi.Unit;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.LocalizedText;
import com.jitrace.spi.packfile.Operand;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.StepDefinition;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows the brand's own fields, steps and rules, and tries and publishes its draft. */
@Named
@RequestScoped
public class BrandRulesPage {
    static final String PAGE = "rules";

    /** @param details its unit, limits or choices, in words */
    public record FieldRow(
            FieldDefinition field, String step, String label, String belongsTo, String details, boolean shown) {}

    /** @param result of the dry run; null before it */
    public record RuleRow(
            String id,
            String text,
            String sentence,
            String ifMissing,
            boolean countsStock,
            RuleDryRunResult.@Nullable RuleResult result) {}

    private final RuleSetService ruleSets;
    private final RuleSetDraftService drafts;
    private final RuleSetPublicationService publication;
    private final SaveResultMessages saveResultMessages;
    private final ConsolePageContext consolePageContext;
    private RuleSetService.@Nullable Overview overview;
    private @Nullable PackRuleWording wording;

    @Inject
    BrandRulesPage(
            RuleSetService ruleSets,
            RuleSetDraftService drafts,
            RuleSetPublicationService publication,
            SaveResultMessages saveResultMessages,
            ConsolePageContext consolePageContext) {
        this.ruleSets = ruleSets;
        this.drafts = drafts;
        this.publication = publication;
        this.saveResultMessages = saveResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public RuleSetService.Overview overview() {
        if (overview == null) {
            overview = ruleSets.overview();
        }
        return overview;
    }

    /** The draft, or else the newest version. */
    public PackFile file() {
        return overview().edited();
    }

    public PackRuleWording wording() {
        if (wording == null) {
            wording = new PackRuleWording(file(), overview().products(), consolePageContext.text());
        }
        return wording;
    }

    public boolean hasDraft() {
        return overview().draft().isPresent();
    }

    /** What applies, in a sentence. */
    public String state() {
        return overview().versions().stream()
                .findFirst()
                .map(newest ->
                        consolePageContext.say("own-rules.newest." + newest.state(), String.valueOf(newest.number())))
                .orElseGet(() -> consolePageContext.say("own-rules.none-published"));
    }

    /** What the dry run has covered; "" before it. */
    public String dryRun() {
        return overview()
                .dryRun()
                .map(result -> consolePageContext.say(
                        result.complete() ? "own-rules.tried" : "own-rules.tried-partly", result.steps()))
                .orElse("");
    }

    public String say(LocalizedText text) {
        return text.in(consolePageContext.locale());
    }

    public List<RuleRow> rules() {
        List<RuleDryRunResult.RuleResult> results =
                overview().dryRun().map(RuleDryRunResult::rules).orElse(List.of());
        return file().rules().stream()
                .map(rule -> new RuleRow(
                        rule.id(),
                        wording().text(rule),
                        wording().sentence(rule),
                        wording().ifMissing(rule),
                        RuleDryRunResult.countsStock(rule),
                        results.stream()
                                .filter(one -> one.rule().equals(rule.id()))
                                .findFirst()
                                .orElse(null)))
                .toList();
    }

    public List<String> examples(RuleRow rule) {
        return Stream.ofNullable(rule.result())
                .flatMap(result -> result.examples().stream())
                .map(example -> consolePageContext.say(
                        "own-rules.example",
                        consolePageContext.items(example.goods()),
                        example.step().isEmpty()
                                ? consolePageContext.say("own-rules.in-stock")
                                : wording().point(example.step())))
                .toList();
    }

    /** The rules in force that the draft lacks. */
    public List<String> removedRules() {
        return overview().published().rules().stream()
                .filter(rule -> file().rule(rule.id()).isEmpty())
                .map(rule -> say(rule.text()))
                .toList();
    }

    public List<StepDefinition> steps() {
        return file().steps().stream().filter(step -> !step.isOfPlatform()).toList();
    }

    public List<FieldRow> fields() {
        return Stream.concat(
                        file().fields().stream().map(field -> row(field, "")),
                        file().steps().stream()
                                .flatMap(step -> step.fields().stream().map(field -> row(field, step.id()))))
                .toList();
    }

    private FieldRow row(FieldDefinition field, String step) {
        String details = Stream.of(
                        consolePageContext.say("fields.type." + field.factType()),
                        field.unit().map(Unit::symbol).orElse(""),
                        field.min().equals(Operand.NONE)
                                ? ""
                                : consolePageContext.say(
                                        "own-rules.at-least", wording().limit(field.min())),
                        field.max().equals(Operand.NONE)
                                ? ""
                                : consolePageContext.say(
                                        "own-rules.at-most", wording().limit(field.max())))
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining(" · "));
        return new FieldRow(
                field,
                step,
                say(field.label()),
                step.isEmpty()
                        ? consolePageContext.say("fields.target." + field.target())
                        : wording().point(step),
                details,
                file().page().contains(CustomFieldInput.fact(field.target(), step, field.id())));
    }

    /** @param number of a version; 0 for the draft */
    public @Nullable String export(String number) throws IOException {
        Optional<String> json =
                number.matches("[0-9]{1,9}") ? ruleSets.export(Integer.parseInt(number)) : Optional.empty();
        if (json.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("own-rules.no-draft"));
        }
        FacesContext faces = FacesContext.getCurrentInstance();
        ExternalContext response = faces.getExternalContext();
        response.setResponseContentType("application/json");
        response.setResponseHeader(
                "Content-Disposition",
                "attachment; filename=\"rules-" + (number.equals("0") ? "draft" : number) + ".json\"");
        response.getResponseOutputStream().write(json.get().getBytes(StandardCharsets.UTF_8));
        faces.responseComplete();
        return null;
    }

    public @Nullable String remove(String part) {
        return saveResultMessages.tell(PAGE, "own-rules.removed", drafts.remove(part));
    }

    public List<PackDescription> templates() {
        return drafts.templates();
    }

    public @Nullable String copy(String pack) {
        return saveResultMessages.tell(PAGE, "own-rules.copied", drafts.copyTemplate(pack));
    }

    /** @param action "try", "publish" or "discard" */
    public @Nullable String draft(String action) {
        return switch (action) {
            case "try" ->
                consolePageContext.go(
                        PAGE, publication.startDryRun().isPresent() ? "own-rules.trying" : "own-rules.no-draft");
            case "publish" -> saveResultMessages.tell(PAGE, "own-rules.published", publication.publish());
            case "discard" -> {
                drafts.discard();
                yield consolePageContext.go(PAGE, "own-rules.discarded");
            }
            default -> null;
        };
    }
}
