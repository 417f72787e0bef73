package com.jitrace.app.extension.ruleset;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.spi.Finding;
import com.jitrace.spi.packfile.RuleDefinition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a draft would have done with the brand's recent steps, and what it would do with its stock.
 *
 * @param steps how many were replayed
 * @param complete false when there were more steps or more stock than a dry run takes
 * @param rules those of the draft in its order
 */
public record RuleDryRunResult(long steps, boolean complete, List<RuleResult> rules) {
    /** Where unsold items are tried against the rules. */
    public static final List<String> STEPS_OF_STOCK = List.of("pack", "ship", "sell", "build-in");

    /** A rule that reads what is typed with a step, or where it goes, says nothing about goods at rest. */
    public static boolean countsStock(RuleDefinition rule) {
        return rule.effect() == Finding.Severity.STOP
                && rule.at().stream().anyMatch(STEPS_OF_STOCK::contains)
                && rule.facts().noneMatch(name -> name.startsWith("step.") && !name.equals("step.back"));
    }

    /**
     * @param steps at which the draft's rule fires
     * @param stepsNow the same for the rule with this id in the version in force
     * @param stock the unsold items that it would stop
     */
    public record RuleResult(String rule, long steps, long stepsNow, long stock, List<FiredExample> examples) {}

    /**
     * @param goods like {@code 7F3KQ/0-11}
     * @param step its name; "" for stock
     */
    public record FiredExample(String goods, String step) {}

    String json() {
        return CanonicalJson.EMPTY
                .with("steps", steps)
                .with("complete", complete ? 1 : 0)
                .with(
                        "rules",
                        new Json.Array(rules.stream()
                                .<Json>map(one -> CanonicalJson.EMPTY
                                        .with("rule", one.rule())
                                        .with("steps", one.steps())
                                        .with("stepsNow", one.stepsNow())
                                        .with("stock", one.stock())
                                        .with(
                                                "examples",
                                                new Json.Array(one.examples().stream()
                                                        .<Json>map(example -> CanonicalJson.EMPTY
                                                                .with("goods", example.goods())
                                                                .with("step", example.step()))
                                                        .toList())))
                                .toList()))
                .toString();
    }

    static RuleDryRunResult parse(String stored) {
        CanonicalJson json = CanonicalJson.parse(stored.getBytes(StandardCharsets.UTF_8));
        return new RuleDryRunResult(
                json.whole("steps"),
                json.whole("complete") == 1,
                objects(json, "rules")
                        .map(one -> new RuleResult(
                                one.text("rule"),
                                one.whole("steps"),
                                one.whole("stepsNow"),
                                one.whole("stock"),
                                objects(one, "examples")
                                        .map(example -> new FiredExample(example.text("goods"), example.text("step")))
                                        .toList()))
                        .toList());
    }

    private static Stream<CanonicalJson> objects(CanonicalJson json, String key) {
        return json.objects(key, Function.identity()).stream();
    }
}
