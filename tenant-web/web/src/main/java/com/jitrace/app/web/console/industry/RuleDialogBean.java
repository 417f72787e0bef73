package com.jitrace.app.web.console.industry;

import com.jitrace.app.extension.editing.PackFileEdits;
import com.jitrace.app.extension.editing.PackRuleWording;
import com.jitrace.app.extension.editing.RuleOperandReader;
import com.jitrace.app.extension.editing.RuleSetDraftService;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.spi.Finding;
import com.jitrace.spi.packfile.Condition;
import com.jitrace.spi.packfile.Fact;
import com.jitrace.spi.packfile.FactType;
import com.jitrace.spi.packfile.LocalizedText;
import com.jitrace.spi.packfile.Operand;
import com.jitrace.spi.packfile.Operator;
import com.jitrace.spi.packfile.RuleDefinition;
import com.jitrace.spi.packfile.StepDefinition;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The dialog for a rule. The number of its rows varies, so its inputs are plain parameters. */
@Named
@RequestScoped
public class RuleDialogBean {
    private static final int SPARE_ROWS = 4;

    /** A row as it is typed. */
    public record RowInput(int number, String fact, String operator, String value) {}

    /**
     * @param operators those that fit, with blanks between them
     * @param values what the form offers for it, one in each line
     * @param listed whether it has no other values
     */
    public record FactOption(String name, String label, String operators, String values, boolean listed) {}

    public record FactGroup(String label, List<FactOption> facts) {}

    private final BrandRulesPage brandRulesPage;
    private final RuleSetDraftService drafts;
    private final SaveResultMessages saveResultMessages;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<FactGroup> groups;

    @Inject
    RuleDialogBean(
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

    private boolean isSent() {
        return !pageAddress.text("dialog").isEmpty();
    }

    private Optional<RuleDefinition> known() {
        return brandRulesPage.file().rule(pageAddress.text("id"));
    }

    public List<RuleSetDialogsBean.Option> points() {
        return Stream.concat(
                        brandRulesPage.steps().stream().map(StepDefinition::id),
                        RuleDefinition.PLATFORM_POINTS.stream())
                .map(name -> new RuleSetDialogsBean.Option(
                        name, brandRulesPage.wording().point(name)))
                .toList();
    }

    public boolean isAt(String point) {
        return (isSent()
                        ? pageAddress.texts("at")
                        : known().map(RuleDefinition::at).orElse(List.of()))
                .contains(point);
    }

    public List<Finding.Severity> effects() {
        return List.of(Finding.Severity.values());
    }

    public Finding.Severity effect() {
        return pageAddress.choice("effect", known().map(RuleDefinition::effect).orElse(Finding.Severity.STOP));
    }

    public BilingualText text() {
        return isSent()
                ? new BilingualText(pageAddress.text("text"), pageAddress.text("chinese-text"))
                : RuleSetDialogsBean.asTyped(known().map(RuleDefinition::text).orElse(LocalizedText.EMPTY));
    }

    public List<String> operators() {
        return Stream.of(Operator.values()).map(Operator::id).toList();
    }

    public List<FactGroup> facts() {
        if (groups == null) {
            groups = brandRulesPage.wording().facts().all().stream()
                    .collect(Collectors.groupingBy(
                            this::group, LinkedHashMap::new, Collectors.mapping(this::option, Collectors.toList())))
                    .entrySet()
                    .stream()
                    .map(group -> new FactGroup(group.getKey(), group.getValue()))
                    .toList();
        }
        return groups;
    }

    private String group(Fact fact) {
        return consolePageContext.say(
                "own-rules.group." + fact.scope(), brandRulesPage.wording().point(fact.step()));
    }

    private FactOption option(Fact fact) {
        PackRuleWording wording = brandRulesPage.wording();
        Stream<String> values = fact.type().allows(Operator.BELOW)
                ? wording.facts().all().stream()
                        .filter(other -> other.type() == fact.type() && !other.equals(fact))
                        .filter(other -> other.scope() == Fact.Scope.PRODUCT
                                || other.scope() == Fact.Scope.LOT
                                || other.type() == FactType.DAY)
                        .map(wording::label)
                : wording.choices(fact).stream();
        return new FactOption(
                fact.name(),
                wording.label(fact),
                Stream.of(Operator.values())
                        .filter(fact.type()::allows)
                        .map(Operator::id)
                        .collect(Collectors.joining(" ")),
                values.collect(Collectors.joining("\n")),
                fact.type() == FactType.YES_NO);
    }

    /** @param list "when" or "require"; its rows are followed by empty ones */
    public List<RowInput> rows(String list) {
        List<RowInput> rows = new ArrayList<>(isSent() ? sent(list) : stored(list));
        int count = Math.min(RuleDefinition.ROWS_MAX, rows.size() + SPARE_ROWS);
        while (rows.size() < count) {
            rows.add(new RowInput(rows.size() + 1, "", Operator.IS.id(), ""));
        }
        return rows;
    }

    private List<RowInput> stored(String list) {
        List<RowInput> rows = new ArrayList<>();
        for (Condition row : known().map(rule -> list.equals("when") ? rule.when() : rule.require())
                .orElse(List.of())) {
            Fact fact = brandRulesPage.wording().facts().find(row.fact()).orElseThrow();
            rows.add(new RowInput(
                    rows.size() + 1,
                    row.fact(),
                    row.operator().id(),
                    brandRulesPage.wording().operand(fact, row.operand())));
        }
        return rows;
    }

    private List<RowInput> sent(String list) {
        List<RowInput> rows = new ArrayList<>();
        for (int number = 1; number <= RuleDefinition.ROWS_MAX; number++) {
            String name = list + "-" + number;
            if (!pageAddress.text(name + "-fact").isEmpty()) {
                rows.add(new RowInput(
                        rows.size() + 1,
                        pageAddress.text(name + "-fact"),
                        pageAddress.text(name + "-operator"),
                        pageAddress.text(name + "-value")));
            }
        }
        return rows;
    }

    public @Nullable String save() {
        return saveResultMessages.tell(
                BrandRulesPage.PAGE,
                "own-rules.saved",
                drafts.saveRule(new PackFileEdits.RuleInput(
                        pageAddress.text("id"),
                        pageAddress.texts("at"),
                        conditions("when"),
                        conditions("require"),
                        effect(),
                        text())));
    }

    private List<Condition> conditions(String list) {
        PackRuleWording wording = brandRulesPage.wording();
        List<Condition> before = known().map(rule -> list.equals("when") ? rule.when() : rule.require())
                .orElse(List.of());
        List<RowInput> shown = stored(list);
        return sent(list).stream()
                .map(row -> {
                    // a text with a comma would otherwise become two
                    if (shown.contains(row)) {
                        return before.get(row.number() - 1);
                    }
                    Operator operator = Operator.of(row.operator()).orElse(Operator.IS);
                    return new Condition(
                            row.fact(),
                            operator,
                            wording.facts()
                                    .find(row.fact())
                                    .filter(fact -> operator.needsOperand())
                                    .map(fact -> new RuleOperandReader(wording).read(fact, row.value()))
                                    .orElse(Operand.NONE));
                })
                .toList();
    }
}
