package com.jitrace.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.spi.Act;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.Example;
import com.jitrace.spi.Finding;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.ProductCheck;
import com.jitrace.spi.Report;
import com.jitrace.spi.Values;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The life of one item as a pack sees it, in memory.
 *
 * <pre>{@code
 * FakePlatform platform = new FakePlatform(new TeaPack()).product(Map.of("garden", "Wuyi"));
 * platform.record("release");
 * assertThat(platform.check("sell")).containsExactly("STOP This tea has not been tasted.");
 * }</pre>
 *
 * <p>Ids have no prefix of the pack. Values are added to those given before, and an empty text removes one. An {@link AssertionError} says that a
 * value is invalid, or that the platform could not use an answer. Only the pack's rules are applied: custody, expiry and recalls are not checked.
 */
public final class FakePlatform {
    /** The time until a test changes it. Days are those of UTC. */
    public static final Instant START = Instant.parse("2027-03-01T09:00:00Z");
    /** The name of the party that is the brand. */
    public static final String BRAND = "Brand";

    private static final String GTIN = "09520123456788";
    private static final Report.Goods GOODS = new Report.Goods("7F3KQ/0", 1);

    private final IndustryPack pack;
    private final CheckedCalls calls;
    private final List<ProcessStep> steps = new ArrayList<>();
    private final List<Finding> notifications = new ArrayList<>();
    private final Set<ItemContext.Flag> flags = EnumSet.noneOf(ItemContext.Flag.class);
    private final Set<String> files = new HashSet<>();
    private Set<String> markets = Set.of();
    private AnswerText reader;
    private ItemContext.Product product = new ItemContext.Product(GTIN, "Product", Values.NONE);
    private Optional<ItemContext.Lot> lot = Optional.empty();
    private Values settings = Values.NONE;
    private Values passport = Values.NONE;
    private ItemContext.Status status = ItemContext.Status.ISSUED;
    private Instant now = START;
    private String author = BRAND;
    private String addressee = "Shop";
    private String region = "";
    private String city = "";

    public FakePlatform(IndustryPack pack) {
        this.pack = pack;
        this.calls = new CheckedCalls(pack);
        this.reader = new AnswerText(pack, Locale.ENGLISH);
    }

    /** With the product and lot of the pack's first example, not yet released. */
    public static FakePlatform withExample(IndustryPack pack) {
        return new FakePlatform(pack).example(pack.examples().getFirst());
    }

    /** Takes the example's product and lot; records none of its steps. */
    public FakePlatform example(Example example) {
        product = new ItemContext.Product(GTIN, example.name(), Values.NONE);
        return product(example.product().byId()).withoutLot().lot(example.lot().byId());
    }

    public FakePlatform product(Map<String, String> values) {
        Values all = merged(product.values(), values);
        assertThat(ProductCheck.problems(pack, all.byId()))
                .as("problems of the product")
                .isEmpty();
        product = new ItemContext.Product(GTIN, product.name(), all);
        return this;
    }

    /** Without a lot so far, the item gets the lot L1, which is made today and expires in two years. */
    public FakePlatform lot(Map<String, String> values) {
        ItemContext.Lot known = lot.orElseGet(() -> new ItemContext.Lot(
                "L1", Optional.of(today()), Optional.of(today().plusYears(2)), Optional.empty(), Values.NONE));
        return lot(new ItemContext.Lot(
                known.label(), known.made(), known.expires(), known.bestBefore(), merged(known.values(), values)));
    }

    public FakePlatform lot(ItemContext.Lot whole) {
        valid("the lot", pack.lotAttributes(), whole.values());
        lot = Optional.of(whole);
        return this;
    }

    public FakePlatform withoutLot() {
        lot = Optional.empty();
        return this;
    }

    public FakePlatform settings(Map<String, String> values) {
        settings = valid("the settings", pack.settings(), merged(settings, values));
        return this;
    }

    public FakePlatform passport(Map<String, String> values) {
        passport = merged(passport, values);
        return this;
    }

    public FakePlatform flag(ItemContext.Flag flag) {
        flags.add(flag);
        return this;
    }

    public FakePlatform at(Instant time) {
        now = time;
        return this;
    }

    public FakePlatform after(Duration time) {
        return at(now.plus(time));
    }

    /** Who records the following steps; at first {@link #BRAND}. */
    public FakePlatform by(String party) {
        author = party;
        return this;
    }

    /** The addressee of the following shipments; at first "Shop". */
    public FakePlatform to(String party) {
        addressee = party;
        return this;
    }

    /** The countries in the addressee's authorisations, such as "US"; at first none, as for a worldwide one. */
    public FakePlatform markets(String... countries) {
        markets = Set.of(countries);
        return this;
    }

    /** The brand holds a file of this kind for the item, its lot or its heat. */
    public FakePlatform file(String kind) {
        files.add(kind);
        return this;
    }

    /** The place of the following steps, such as "DE-BY" and "Munich"; at first none. */
    public FakePlatform in(String region, String city) {
        this.region = region;
        this.city = city;
        return this;
    }

    /** The language of the answers; at first English. */
    public FakePlatform language(Locale language) {
        reader = new AnswerText(pack, language);
        return this;
    }

    public List<String> check(String step) {
        return check(step, Map.of());
    }

    /** What the rules say about a step, which is not recorded: each finding as its severity, a blank and its text. */
    public List<String> check(String step, Map<String, String> values) {
        return reader.findings(findings(step(step, values)));
    }

    /** What the rules say when a receiving gate scans the item, in the form of {@link #check}. */
    public List<String> checkAtGate() {
        return reader.findings(findings(step(Act.RECEIVE.id(), Map.of()), Circumstances.Checkpoint.GATE));
    }

    /** What the rules say at the last check of a built item, in the form of {@link #check}. */
    public List<String> finalCheck() {
        return reader.findings(findings(step(Act.RELEASE.id(), Map.of()), Circumstances.Checkpoint.FINAL_CHECK));
    }

    public FakePlatform record(String step) {
        return record(step, Map.of());
    }

    /** Records a step of the platform, like "ship", or one of the pack; fails when a rule stops it. */
    public FakePlatform record(String step, Map<String, String> values) {
        assertThat(reader.findings(findings(step(step, values)).stream()
                        .filter(finding -> finding.severity() == Finding.Severity.STOP)
                        .toList()))
                .as("what stops the step %s", step)
                .isEmpty();
        return recordUnchecked(step, values);
    }

    /** Records a step without asking the rules, like one that reaches the chain through another installation. */
    public FakePlatform recordUnchecked(String step, Map<String, String> values) {
        ProcessStep recorded = step(step, values);
        steps.add(recorded);
        status = switch (step) {
            case "release", "commission", "return", "take-out" -> ItemContext.Status.RELEASED;
            case "sell" -> ItemContext.Status.SOLD;
            case "build-in" -> ItemContext.Status.CONSUMED;
            case "cancel" -> ItemContext.Status.CANCELLED;
            case "destroy" -> ItemContext.Status.DESTROYED;
            default -> status;
        };
        notifications.addAll(calls.findings(() -> pack.reactTo(withoutNames(recorded), item())));
        return this;
    }

    /** The reactions to all steps so far, in the form of {@link #check}. */
    public List<String> notifications() {
        return reader.findings(notifications);
    }

    /** The reasons beside the verdict, in the form of {@link #check}. */
    public List<String> reasons() {
        return reader.findings(calls.findings(
                () -> pack.verdictReasons(item(), new Circumstances(Circumstances.Checkpoint.NONE, Set.of(), files))));
    }

    /** The consumer's page as lines: "# Title", "Label: value", "cell | cell". */
    public List<String> sections() {
        return reader.sections(calls.sections(() -> pack.consumerSections(item().withNewestSteps())));
    }

    /** In the form of {@link #sections}. */
    public List<String> electronicLabel() {
        return reader.sections(calls.sections(() -> pack.electronicLabel(productAlone())));
    }

    public List<String> labelLines() {
        return calls.labelLines(() -> pack.labelLines(productAlone())).stream()
                .map(reader::say)
                .toList();
    }

    /** The heading and the rows for all steps, each as "cell | cell", with values as people read them. */
    public List<String> report(String id) {
        Report report = pack.reports().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the pack has no report " + id));
        List<List<Phrase>> rows = new ArrayList<>();
        for (int count = 1; count <= steps.size(); count++) {
            ItemContext then = context(steps.subList(0, count));
            rows.addAll(
                    calls.rows(report, () -> pack.reportRows(id, then.steps().getLast(), then, GOODS)));
        }
        return reader.table(report.columnKeys(), rows);
    }

    /** What the pack is told about the item now. */
    public ItemContext item() {
        return context(steps.stream().map(FakePlatform::withoutNames).toList());
    }

    private List<Finding> findings(ProcessStep step) {
        return findings(step, Circumstances.Checkpoint.NONE);
    }

    private List<Finding> findings(ProcessStep step, Circumstances.Checkpoint checkpoint) {
        Circumstances circumstances = new Circumstances(checkpoint, marketsOf(step), files);
        return calls.findings(() -> pack.checkStep(withoutNames(step), item(), circumstances));
    }

    private Set<String> marketsOf(ProcessStep step) {
        if (step.is(Act.SHIP)) {
            return markets;
        }
        return step.is(Act.SELL) && !step.country().isEmpty() ? Set.of(step.country()) : Set.of();
    }

    private ItemContext context(List<ProcessStep> history) {
        return new ItemContext(product, lot, status, flags, history, passport.byId(), settings, now, today());
    }

    private ItemContext productAlone() {
        return new ItemContext(
                product,
                Optional.empty(),
                ItemContext.Status.ISSUED,
                Set.of(),
                List.of(),
                passport.byId(),
                settings,
                now,
                today());
    }

    private LocalDate today() {
        return LocalDate.ofInstant(now, ZoneOffset.UTC);
    }

    private ProcessStep step(String name, Map<String, String> values) {
        Optional<ProcessStep.Party> to = name.equals(Act.SHIP.id()) ? Optional.of(party(addressee)) : Optional.empty();
        return new ProcessStep(
                name,
                now,
                region,
                city,
                party(author),
                to,
                valid("the step " + name, attributesOf(name), merged(Values.NONE, values)));
    }

    private List<ProductAttribute> attributesOf(String step) {
        if (ProcessStep.PLATFORM_STEPS.contains(step)) {
            return Stream.of(Act.values())
                    .filter(act -> act.id().equals(step))
                    .flatMap(act -> pack.stepAttributes(act).stream())
                    .toList();
        }
        return pack.businessSteps().stream()
                .filter(own -> own.id().equals(step))
                .findFirst()
                .orElseThrow(() -> new AssertionError("neither the platform nor the pack has the step " + step))
                .attributes();
    }

    private static ProcessStep.Party party(String name) {
        return new ProcessStep.Party("id-of-" + name, name, name.equals(BRAND));
    }

    private static ProcessStep withoutNames(ProcessStep step) {
        return new ProcessStep(
                step.name(),
                step.at(),
                step.region(),
                step.city(),
                withoutName(step.by()),
                step.to().map(FakePlatform::withoutName),
                step.values());
    }

    private static ProcessStep.Party withoutName(ProcessStep.Party party) {
        return new ProcessStep.Party(party.id(), "", party.isBrand());
    }

    private static Values merged(Values known, Map<String, String> added) {
        Map<String, String> all = new HashMap<>(known.byId());
        all.putAll(added);
        all.values().removeIf(String::isEmpty);
        return new Values(all);
    }

    private static Values valid(String what, List<ProductAttribute> attributes, Values values) {
        assertThat(values.byId().keySet())
                .as("the attributes of %s", what)
                .isSubsetOf(attributes.stream().map(ProductAttribute::id).toList());
        assertThat(attributes.stream()
                        .flatMap(attribute ->
                                attribute.check(values.text(attribute).orElse("")).stream()))
                .as("problems of %s", what)
                .isEmpty();
        return values;
    }
}
