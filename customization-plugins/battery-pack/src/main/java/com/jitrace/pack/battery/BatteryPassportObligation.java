package com.jitrace.pack.battery;

import static com.jitrace.pack.battery.BatteryFields.CAPACITY;
import static com.jitrace.pack.battery.BatteryFields.CATEGORY;
import static com.jitrace.pack.battery.BatteryFields.ENERGY;
import static com.jitrace.pack.battery.BatteryFields.EU_MARKET;
import static com.jitrace.pack.battery.BatteryFields.EV;
import static com.jitrace.pack.battery.BatteryFields.INDUSTRIAL;
import static com.jitrace.pack.battery.BatteryFields.LMT;
import static com.jitrace.pack.battery.BatteryFields.STATIONARY;
import static com.jitrace.pack.battery.BatteryFields.STRICT;

import com.jitrace.spi.Act;
import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.PassportField;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Values;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What Article 77(1) asks of one battery. A pack sees only the public fields of a passport, so only these are judged. */
record BatteryPassportObligation(ItemContext item) {
    private static final LocalDate FROM = LocalDate.of(2027, 2, 18);
    private static final BigDecimal INDUSTRIAL_KWH_MAX = BigDecimal.TWO;
    private static final List<ProductAttribute> IN_BOTH = List.of(CAPACITY, ENERGY);

    static boolean isIndustrial(Values product) {
        return product.is(CATEGORY, INDUSTRIAL) || product.is(CATEGORY, STATIONARY);
    }

    /** Assembled and bought batteries are commissioned instead. */
    static boolean isRelease(ProcessStep step) {
        return step.is(Act.RELEASE) || step.name().equals("commission");
    }

    /** The product's values or, without any, those of its passport. */
    private Values described() {
        return item.product().values().has(CATEGORY) ? item.product().values() : new Values(item.passport());
    }

    boolean applies() {
        Values product = described();
        boolean large = product.number(ENERGY)
                .map(energy -> energy.compareTo(INDUSTRIAL_KWH_MAX) > 0)
                .orElse(true);
        return !product.is(EU_MARKET, "no")
                && (product.is(CATEGORY, EV) || product.is(CATEGORY, LMT) || (isIndustrial(product) && large));
    }

    /** Without the recycled shares. */
    List<PassportField> missing() {
        return lacking().filter(field -> !isRecycledShare(field)).toList();
    }

    List<Finding> atRelease() {
        List<Finding> findings = new ArrayList<>();
        List<PassportField> missing = missing();
        if (!missing.isEmpty()) {
            boolean stops = !item.today().isBefore(FROM) || item.settings().is(STRICT, "yes");
            findings.add(new Finding(
                    stops ? Finding.Severity.STOP : Finding.Severity.WARN,
                    item.passport().isEmpty()
                            ? Phrase.key("rule.no-passport", FROM)
                            : Phrase.key(
                                    "rule.incomplete",
                                    missing.size(),
                                    Phrase.key(missing.getFirst().attribute().labelKey()))));
        }
        // the guidance asks for them, but the act on how to calculate them is missing
        if (!item.passport().isEmpty() && lacking().anyMatch(BatteryPassportObligation::isRecycledShare)) {
            findings.add(Finding.warn("rule.recycled-shares"));
        }
        differing().forEach(attribute -> findings.add(Finding.warn("rule.differs", Phrase.key(attribute.labelKey()))));
        return findings;
    }

    /** Batteries that were released before the duty began need no passport later. */
    boolean isUnmet() {
        return item.steps().reversed().stream()
                        .filter(BatteryPassportObligation::isRelease)
                        .findFirst()
                        .filter(release -> !LocalDate.ofInstant(release.at(), ZoneOffset.UTC)
                                .isBefore(FROM))
                        .isPresent()
                && !missing().isEmpty();
    }

    private Stream<PassportField> lacking() {
        return applies()
                ? BatteryPassport.TYPE.missing(described().text(CATEGORY).orElseThrow(), item.passport()).stream()
                        .filter(field -> field.access() == PassportField.Access.PUBLIC)
                : Stream.empty();
    }

    private static boolean isRecycledShare(PassportField field) {
        return field.id().startsWith("recycled-");
    }

    private Stream<ProductAttribute> differing() {
        Values product = item.product().values();
        Values passport = new Values(item.passport());
        return Stream.concat(
                        Stream.of(CATEGORY).filter(one -> !product.text(one).equals(passport.text(one))),
                        IN_BOTH.stream()
                                .filter(one -> !product.number(one)
                                        .map(BigDecimal::stripTrailingZeros)
                                        .equals(passport.number(one).map(BigDecimal::stripTrailingZeros))))
                .filter(one -> product.has(one) && passport.has(one));
    }
}
