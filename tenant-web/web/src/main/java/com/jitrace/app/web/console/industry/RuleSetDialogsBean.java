package com.jitrace.app.web.console.industry;

import com.jitrace.app.extension.editing.CustomFieldInput;
import com.jitrace.app.extension.editing.PackFileEdits;
import com.jitrace.app.extension.editing.RuleOperandReader;
import com.jitrace.app.extension.editing.RuleSetDraftService;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.input.UploadedFormFile;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.spi.Act;
import com.jitrace.spi.Unit;
import com.jitrace.spi.packfile.Fact;
import com.jitrace.spi.packfile.FactType;
import com.jitrace.spi.packfile.Facts;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.LocalizedText;
import com.jitrace.spi.packfile.Operand;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.StepDefinition;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The dialogs for a field, a step and a kind of file, and the import. Their inputs are plain parameters, like those of a rule's rows: the
 * stored values until the dialog is sent, and the sent ones afterwards.
 */
@Named
@RequestScoped
public class RuleSetDialogsBean {
    /** One entry of a list box. */
    public record Option(String value, String label) {}

    private static final List<String> ENDING_STEPS =
            List.of("assemble", "disassemble", "take-out", "return", "receive", "unpack");

    private final BrandRulesPage brandRulesPage;
    private final RuleSetDraftService drafts;
    private final SaveResultMessages saveResultMessages;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable UploadedFormFile file;
    private @Nullable Map<String, List<String>> stored;

    @Inject
    RuleSetDialogsBean(
            BrandRulesPage brandRulesPage,
            RuleSetDraftService drafts,
            SaveResultMessages saveResultMessages,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.brandRulesPage = brandRulesPage;
        this.drafts = drafts;
        this.saveResultMessages = saveResultMessages;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public String value(String name) {
        return String.join("\n", values(name));
    }

    public boolean has(String name, String value) {
        return values(name).contains(value);
    }

    private List<String> values(String name) {
        if (!pageAddress.text("dialog").isEmpty()) {
            return pageAddress.texts(name);
        } else if (stored == null) {
            stored = stored(pageAddress.text("open"), pageAddress.text("id"));
        }
        return stored.getOrDefault(name, List.of());
    }

    private Map<String, List<String>> stored(String dialog, String id) {
        PackFile edited = brandRulesPage.file();
        Map<String, List<String>> all = new HashMap<>();
        switch (dialog) {
            case "field" -> {
                all.put("owner", List.of(pageAddress.text("step").isEmpty() ? "PRODUCT" : pageAddress.text("step")));
                all.put("type", List.of(pageAddress.text("step").isEmpty() ? "TEXT" : "NUMBER"));
                all.put("shown", tick(pageAddress.text("step").isEmpty()));
                brandRulesPage.fields().stream()
                        .filter(row -> row.field().id().equals(id) && row.step().equals(pageAddress.text("step")))
                        .forEach(row -> putField(row, all));
            }
            case "step" ->
                edited.step(id).ifPresent(step -> {
                    putCommon(
                            step.label(),
                            edited.page().contains("last." + id + "." + Facts.PASSED),
                            step.closed(),
                            all);
                    all.put("after-sale", tick(step.afterSale()));
                    all.put("ended-by", step.endedBy());
                });
            default ->
                edited.fileKind(id).ifPresent(kind -> {
                    putCommon(kind.label(), edited.page().contains("file." + id), kind.closed(), all);
                    all.put("certificate", tick(kind.certificate()));
                    all.put("by-suppliers", tick(kind.bySuppliers()));
                });
        }
        return all;
    }

    private void putField(BrandRulesPage.FieldRow row, Map<String, List<String>> all) {
        FieldDefinition field = row.field();
        putCommon(field.label(), row.shown(), field.closed(), all);
        all.put("owner", List.of(row.step().isEmpty() ? field.target().name() : row.step()));
        all.put("type", List.of(field.factType().name()));
        all.put("unit", field.unit().map(Unit::symbol).stream().toList());
        all.put("choices", field.choices());
        all.put("required", tick(field.required()));
        all.put("min", List.of(brandRulesPage.wording().limit(field.min())));
        all.put("max", List.of(brandRulesPage.wording().limit(field.max())));
    }

    private static void putCommon(LocalizedText label, boolean shown, boolean closed, Map<String, List<String>> all) {
        BilingualText typed = asTyped(label);
        all.put("label", List.of(typed.english()));
        all.put("chinese-label", List.of(typed.chinese()));
        all.put("shown", tick(shown));
        all.put("retired", tick(closed));
    }

    /** A text for all languages goes back into the input of its script. */
    static BilingualText asTyped(LocalizedText text) {
        BilingualText both = BilingualText.by(language -> text.in(language.locale()));
        if (!both.english().equals(both.chinese())) {
            return both;
        }
        return both.english().codePoints().anyMatch(Character::isIdeographic)
                ? new BilingualText("", both.chinese())
                : new BilingualText(both.english(), "");
    }

    private static List<String> tick(boolean ticked) {
        return ticked ? List.of("on") : List.of();
    }

    /** What a field can belong to; a known field stays where it is. */
    public List<Option> owners() {
        return Stream.concat(
                        Stream.of("PRODUCT", "LOT")
                                .map(target -> new Option(target, consolePageContext.say("fields.target." + target))),
                        Stream.concat(
                                        brandRulesPage.steps().stream().map(StepDefinition::id),
                                        Stream.of(Act.values()).map(Act::id))
                                .map(step -> new Option(
                                        step,
                                        consolePageContext.say(
                                                "own-rules.of-step",
                                                brandRulesPage.wording().point(step)))))
                .filter(option -> pageAddress.text("id").isEmpty() || has("owner", option.value()))
                .toList();
    }

    public List<FactType> types() {
        return CustomFieldInput.TYPES;
    }

    /** The labels of the product's numbers, which can be limits. */
    public List<String> productNumbers() {
        return brandRulesPage.wording().facts().all().stream()
                .filter(fact -> fact.scope() == Fact.Scope.PRODUCT && fact.type() == FactType.NUMBER)
                .map(brandRulesPage.wording()::label)
                .toList();
    }

    /** Of the step that the address names. */
    public boolean hasLimits() {
        return brandRulesPage
                .file()
                .step(pageAddress.text("id"))
                .filter(StepDefinition::hasLimits)
                .isPresent();
    }

    public List<Option> endingSteps() {
        return Stream.of(
                        ENDING_STEPS.stream(),
                        brandRulesPage.steps().stream().map(StepDefinition::id),
                        values("ended-by").stream())
                .flatMap(names -> names)
                .distinct()
                .filter(name -> !name.equals(pageAddress.text("id")))
                .map(name -> new Option(name, brandRulesPage.wording().point(name)))
                .toList();
    }

    public @Nullable String saveField() {
        String owner = pageAddress.text("owner");
        boolean ofStep = !owner.equals("PRODUCT") && !owner.equals("LOT");
        FactType type = CustomFieldInput.TYPES.stream()
                .filter(one -> one.name().equals(pageAddress.text("type")))
                .findFirst()
                .orElse(FactType.TEXT);
        boolean number = type == FactType.NUMBER;
        RuleOperandReader limits = new RuleOperandReader(brandRulesPage.wording());
        SaveResult outcome = drafts.saveField(new CustomFieldInput(
                pageAddress.text("id"),
                ofStep ? FieldDefinition.Target.STEP : FieldDefinition.Target.valueOf(owner),
                ofStep ? owner : "",
                type,
                label(),
                number ? pageAddress.text("unit") : "",
                type == FactType.CHOICE ? pageAddress.text("choices").lines().toList() : List.of(),
                ofStep && isTicked("required"),
                isTicked("shown"),
                isTicked("retired"),
                ofStep && number ? limits.limit(pageAddress.text("min"), pageAddress.text("unit")) : Operand.NONE,
                ofStep && number ? limits.limit(pageAddress.text("max"), pageAddress.text("unit")) : Operand.NONE));
        return saveResultMessages.tell(BrandRulesPage.PAGE, ofStep ? "own-rules.saved" : "fields.saved", outcome);
    }

    public @Nullable String saveStep() {
        return saveResultMessages.tell(
                BrandRulesPage.PAGE,
                "own-rules.saved",
                drafts.saveStep(new PackFileEdits.OwnStepInput(
                        pageAddress.text("id"),
                        label(),
                        isTicked("after-sale"),
                        pageAddress.texts("ended-by"),
                        isTicked("shown"),
                        isTicked("retired"))));
    }

    public @Nullable String saveFileKind() {
        return saveResultMessages.tell(
                BrandRulesPage.PAGE,
                "own-rules.saved",
                drafts.saveFileKind(new PackFileEdits.FileKindInput(
                        pageAddress.text("id"),
                        label(),
                        isTicked("shown"),
                        isTicked("retired"),
                        isTicked("certificate"),
                        isTicked("by-suppliers"))));
    }

    public @Nullable String importFile() throws IOException {
        if (file == null) {
            return consolePageContext.refuse(consolePageContext.say("own-rules.choose-file"));
        }
        try (InputStream content = file.getInputStream()) {
            return saveResultMessages.tell(
                    BrandRulesPage.PAGE,
                    "own-rules.imported",
                    drafts.importFile(content.readNBytes(RuleSetDraftService.FILE_BYTES_MAX + 1)));
        }
    }

    private BilingualText label() {
        return new BilingualText(pageAddress.text("label"), pageAddress.text("chinese-label"));
    }

    private boolean isTicked(String name) {
        return !pageAddress.text(name).isEmpty();
    }

    public @Nullable UploadedFormFile getFile() {
        return file;
    }

    public void setFile(@Nullable UploadedFormFile file) {
        this.file = file;
    }
}
