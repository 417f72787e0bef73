package com.jitrace.app.extension.editing;

import com.jitrace.spi.packfile.Condition;
import com.jitrace.spi.packfile.Operand;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.RuleDefinition;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes rules name their products by GTIN, so that no rule stops applying when a product is renamed. Call it in the brand's open database. */
@Dependent
class RuleProductResolver {
    static final String NAME = "item.name";
    static final String GTIN = "item.gtin";
    static final Pattern DIGITS = Pattern.compile("[0-9]{8}|[0-9]{12,14}");

    private final RuleProductQueries ruleProductQueries;

    @Inject
    RuleProductResolver(RuleProductQueries ruleProductQueries) {
        this.ruleProductQueries = ruleProductQueries;
    }

    /** A row with a name that no product has stays as it is. */
    PackFile withGtins(PackFile file) {
        return file.withRules(file.rules().stream()
                .map(rule -> new RuleDefinition(
                        rule.id(),
                        rule.at(),
                        rule.when().stream().map(this::withGtins).toList(),
                        rule.require().stream().map(this::withGtins).toList(),
                        rule.effect(),
                        rule.text(),
                        rule.arguments()))
                .toList());
    }

    private Condition withGtins(Condition row) {
        List<List<String>> gtins =
                products(row).stream().map(typed -> gtinsOf(row, typed)).toList();
        if (gtins.isEmpty() || gtins.contains(List.<String>of())) {
            return row;
        }
        return new Condition(
                GTIN,
                row.operator(),
                new Operand.Constants(
                        gtins.stream().flatMap(List::stream).distinct().toList()));
    }

    /** The names in a rule that no product has or had. */
    List<String> unknownNames(RuleDefinition rule) {
        return rows(rule)
                .flatMap(row -> products(row).stream()
                        .filter(typed -> gtinsOf(row, typed).isEmpty()))
                .toList();
    }

    /** Names by GTIN of 14 digits: of the products in this file's rules, and of those that a form offers. */
    Map<String, String> names(PackFile file) {
        return ruleProductQueries.names(file.rules().stream()
                .flatMap(RuleProductResolver::rows)
                .flatMap(row -> products(row).stream())
                .filter(DIGITS.asMatchPredicate())
                .map(RuleProductResolver::padded)
                .distinct()
                .toList());
    }

    static String padded(String gtin) {
        return "0".repeat(Math.max(0, 14 - gtin.length())) + gtin;
    }

    /** A text is one name, which may contain commas, or else a list of names and GTINs. Empty if one of its names is unknown. */
    private List<String> gtinsOf(Condition row, String typed) {
        if (row.fact().equals(GTIN) && DIGITS.matcher(typed).matches()) {
            return List.of(typed);
        }
        List<String> named = ruleProductQueries.gtinsNamed(typed);
        List<String> parts = RuleOperandReader.SEPARATOR.splitAsStream(typed).toList();
        if (!named.isEmpty() || parts.size() < 2) {
            return named;
        }
        List<List<String>> each = parts.stream().map(part -> gtinsOf(row, part)).toList();
        return each.contains(List.<String>of())
                ? List.of()
                : each.stream().flatMap(List::stream).toList();
    }

    private static List<String> products(Condition row) {
        return isAboutProduct(row.fact()) && row.operand() instanceof Operand.Constants constants
                ? constants.values()
                : List.of();
    }

    static boolean isAboutProduct(String fact) {
        return fact.equals(NAME) || fact.equals(GTIN);
    }

    private static Stream<Condition> rows(RuleDefinition rule) {
        return Stream.concat(rule.when().stream(), rule.require().stream());
    }
}
