package com.jitrace.acceptance.packs;

import com.jitrace.spi.Act;
import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.PassportField;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.Values;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws items with a history and a next step for one pack. Values come from few candidates, so that limits are often met exactly. */
final class RandomCases {
    private static final Instant START = Instant.parse("2027-02-01T09:00:00Z");
    private static final int HISTORY_STEPS_MAX = 7;
    private static final List<String> USUAL_STEPS =
            List.of("release", "ship", "ship", "receive", "sell", "return", "build-in", "take-out");
    private static final List<String> PLATFORM_STEPS =
            ProcessStep.PLATFORM_STEPS.stream().sorted().toList();
    private static final List<String> REGIONS = List.of("", "DE-BY", "DE-BY", "DE-HH", "FR-IDF", "US-CA", "CN-SC");
    private static final List<String> PARTIES = List.of("brand", "brand", "dealer", "shop");
    private static final List<String> TEXTS = List.of(
            "de",
            "DE",
            "fr",
            "US",
            "DE, AT",
            "2648",
            "2405",
            "It's {0}",
            "SC00000000000000",
            "GB/T 20821",
            "https://a.example/");
    private static final List<String> NUMBERS = List.of(
            "-18", "0", "1", "2", "2.0", "8", "10", "10.5", "20", "21", "25", "30", "200", "2020", "2023", "2025");
    private static final List<Duration> PAUSES = Stream.of(
                    "PT0S", "PT0S", "PT0.001S", "PT4H", "P1D", "P2D", "P10D", "P400D")
            .map(Duration::parse)
            .toList();

    record Case(ProcessStep step, ItemContext item) {
        /** Once the step is final. */
        ItemContext after() {
            return new ItemContext(
                    item.product(),
                    item.lot(),
                    item.status(),
                    item.flags(),
                    Stream.concat(item.steps().stream(), Stream.of(step)).toList(),
                    item.passport(),
                    item.settings(),
                    item.now(),
                    item.today());
        }
    }

    private final IndustryPack pack;
    private final Random random;
    private final Map<ProductAttribute, List<String>> validValues = new HashMap<>();
    private Instant now = START;

    RandomCases(IndustryPack pack, long seed) {
        this.pack = pack;
        this.random = new Random(seed);
    }

    Case next() {
        now = START;
        List<ProcessStep> history = Stream.generate(this::step)
                .limit(random.nextInt(HISTORY_STEPS_MAX + 1))
                .toList();
        ProcessStep step = step();
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        ItemContext.Lot lot =
                new ItemContext.Lot("L1", day(today), day(today), day(today), values(pack.lotAttributes()));
        List<ProductAttribute> ofPassport = pack.passport().filter(type -> random.nextInt(4) == 0).stream()
                .flatMap(type -> type.fields().stream())
                .map(PassportField::attribute)
                .toList();
        return new Case(
                step,
                new ItemContext(
                        new ItemContext.Product("09520123456788", "Product", product()),
                        Optional.of(lot).filter(any -> random.nextInt(5) > 0),
                        pick(List.of(ItemContext.Status.values())),
                        Stream.of(ItemContext.Flag.values())
                                .filter(flag -> random.nextInt(5) == 0)
                                .collect(Collectors.toSet()),
                        history,
                        values(ofPassport).byId(),
                        values(pack.settings()),
                        now,
                        today));
    }

    /** One that the platform would have saved. */
    private Values product() {
        return Stream.generate(() -> values(pack.attributes()))
                .filter(values -> pack.checkTogether(values.byId()).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private ProcessStep step() {
        now = now.plus(pick(PAUSES));
        String name = random.nextBoolean()
                ? pick(pack.businessSteps()).id()
                : pick(random.nextInt(5) > 0 ? USUAL_STEPS : PLATFORM_STEPS);
        List<ProductAttribute> attributes = Stream.concat(
                        pack.businessSteps().stream()
                                .filter(own -> own.id().equals(name))
                                .map(BusinessStep::attributes),
                        Stream.of(Act.values())
                                .filter(act -> act.id().equals(name))
                                .map(pack::stepAttributes))
                .flatMap(List::stream)
                .toList();
        return new ProcessStep(
                name,
                now,
                pick(REGIONS),
                "",
                party(),
                name.equals("ship") ? Optional.of(party()) : Optional.empty(),
                values(attributes));
    }

    private ProcessStep.Party party() {
        String id = pick(PARTIES);
        return new ProcessStep.Party(id, "", id.equals("brand"));
    }

    private Optional<LocalDate> day(LocalDate today) {
        return Optional.of(today.plusDays(pick(List.of(-900, -1, 0, 1, 900)))).filter(any -> random.nextInt(4) > 0);
    }

    /** Even required values are sometimes absent, as for goods that are older than the pack. */
    Values values(List<ProductAttribute> attributes) {
        Map<String, String> values = new HashMap<>();
        for (ProductAttribute attribute : attributes) {
            List<String> valid = validValues.computeIfAbsent(
                    attribute,
                    first -> candidates(first.type()).stream()
                            .filter(value -> first.check(value).isEmpty())
                            .toList());
            if (!valid.isEmpty() && random.nextInt(attribute.required() ? 10 : 3) > 0) {
                values.put(attribute.id(), pick(valid));
            }
        }
        return new Values(values);
    }

    private static List<String> candidates(ValueType type) {
        return switch (type) {
            case ValueType.Text text -> TEXTS;
            case ValueType.WholeNumber number -> NUMBERS;
            case ValueType.Decimal number -> NUMBERS;
            case ValueType.Day day -> List.of("2024-06-01", "2027-02-01", "2027-02-02", "2030-01-01");
            case ValueType.YesNo truth -> List.of("yes", "no");
            case ValueType.Choice choice -> choice.ids();
        };
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
