package com.jitrace.pack.battery;

import static com.jitrace.pack.battery.BatteryFields.CADMIUM;
import static com.jitrace.pack.battery.BatteryFields.CAPACITY;
import static com.jitrace.pack.battery.BatteryFields.CATEGORY;
import static com.jitrace.pack.battery.BatteryFields.CHEMISTRY;
import static com.jitrace.pack.battery.BatteryFields.COLLECT;
import static com.jitrace.pack.battery.BatteryFields.ENERGY;
import static com.jitrace.pack.battery.BatteryFields.LEAD;
import static com.jitrace.pack.battery.BatteryFields.RECHARGEABLE;
import static com.jitrace.pack.battery.BatteryFields.RECYCLE;
import static com.jitrace.pack.battery.BatteryFields.REPURPOSE;
import static com.jitrace.pack.battery.BatteryFields.SUCCESSOR;

import com.jitrace.spi.Act;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.DocumentValue;
import com.jitrace.spi.Example;
import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.MessageBundle;
import com.jitrace.spi.PassportType;
import com.jitrace.spi.PassportView;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Report;
import com.jitrace.spi.Section;
import com.jitrace.spi.Values;
import com.jitrace.spi.packfile.JarPack;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The pack for batteries; docs/customise/packs/battery.md names its sources. */
public class BatteryPack extends JarPack {
    private static final List<String> COLUMNS = Stream.of(
                    "day",
                    "step",
                    "gtin",
                    "product",
                    "category",
                    "chemistry",
                    "lot",
                    "items",
                    "count",
                    "mass",
                    "country",
                    "missing")
            .map(name -> "column." + name)
            .toList();
    private static final Set<String> REPORTED_STEPS = Set.of(REPURPOSE.id(), COLLECT.id(), RECYCLE.id());

    public BatteryPack() {
        super(BatteryFields.FILE);
    }

    @Override
    public String id() {
        return "battery";
    }

    @Override
    public String version() {
        return "1.0.0";
    }

    @Override
    public String name() {
        return "Batteries";
    }

    @Override
    public Optional<MessageBundle> messages() {
        return Optional.of(new MessageBundle("com.jitrace.pack.battery.texts"));
    }

    @Override
    public List<Problem> checkTogether(Map<String, String> values) {
        return BatteryPassportObligation.isIndustrial(new Values(values)) && !values.containsKey(ENERGY.id())
                ? List.of(Problem.of(ENERGY.id(), "problem.energy"))
                : List.of();
    }

    @Override
    public Optional<PassportType> passport() {
        return Optional.of(BatteryPassport.TYPE);
    }

    @Override
    public List<DocumentValue> passportDocument(String form, PassportView passport) {
        return BatteryPassportFormats.write(form, passport);
    }

    @Override
    public List<Finding> checkStep(ProcessStep step, ItemContext item, Circumstances circumstances) {
        return joined(
                super.checkStep(step, item, circumstances),
                step.is(Act.RELEASE)
                        ? new BatteryPassportObligation(item).atRelease()
                        : new BatteryLifecycle(item).check(step));
    }

    @Override
    public List<Finding> reactTo(ProcessStep step, ItemContext item) {
        return new BatteryLifecycle(item).reactTo(step);
    }

    @Override
    public List<Finding> verdictReasons(ItemContext item, Circumstances circumstances) {
        return joined(
                super.verdictReasons(item, circumstances),
                new BatteryPassportObligation(item).isUnmet() ? List.of(Finding.warn("reason.incomplete")) : List.of());
    }

    @Override
    public List<Section> consumerSections(ItemContext item) {
        List<Section.Block> blocks = new ArrayList<>();
        blocks.add(
                Section.Rows.of(item.product().values(), List.of(CATEGORY, CHEMISTRY, CAPACITY, ENERGY, RECHARGEABLE)));
        blocks.add(new Section.Paragraph(Phrase.key("section.disposal")));
        Optional.ofNullable(item.passport().get("collection"))
                .ifPresent(address -> blocks.add(new Section.Link(Phrase.key("field.collection"), address)));
        item.last(REPURPOSE.id())
                .flatMap(step -> step.values().text(SUCCESSOR))
                .ifPresent(address -> blocks.add(new Section.Link(Phrase.key(SUCCESSOR.labelKey()), address)));
        return List.of(new Section("section.title", blocks));
    }

    @Override
    public List<Phrase> labelLines(ItemContext item) {
        Values product = item.product().values();
        List<Phrase> lines = new ArrayList<>();
        if (product.has(CAPACITY)) {
            lines.add(Phrase.value(CAPACITY, product));
        }
        String metals = ((product.is(CADMIUM, "yes") ? "Cd " : "") + (product.is(LEAD, "yes") ? "Pb" : "")).strip();
        lines.add(metals.isEmpty() ? Phrase.key("label.collect") : Phrase.key("label.collect-metals", metals));
        if (product.is(RECHARGEABLE, "no")) {
            lines.add(Phrase.key("label.non-rechargeable"));
        }
        return lines;
    }

    @Override
    public List<Report> reports() {
        return List.of(new Report("quantities", "report.quantities", COLUMNS));
    }

    @Override
    public List<List<Phrase>> reportRows(String reportId, ProcessStep step, ItemContext item, Report.Goods goods) {
        boolean release = BatteryPassportObligation.isRelease(step);
        if (!release && !REPORTED_STEPS.contains(step.name())) {
            return List.of();
        }
        Values product = item.product().values();
        String mass = Optional.ofNullable(item.passport().get("mass"))
                .map(each -> new BigDecimal(each)
                        .multiply(BigDecimal.valueOf(goods.count()))
                        .toPlainString())
                .orElse("");
        return List.of(Stream.<Object>of(
                        LocalDate.ofInstant(step.at(), ZoneOffset.UTC),
                        Phrase.key("step." + (release ? Act.RELEASE.id() : step.name())),
                        item.product().gtin(),
                        item.product().name(),
                        Phrase.value(CATEGORY, product),
                        Phrase.value(CHEMISTRY, product),
                        item.lot().map(ItemContext.Lot::label).orElse(""),
                        goods.name(),
                        goods.count(),
                        mass,
                        step.country(),
                        new BatteryPassportObligation(item).missing().size())
                .map(Phrase::of)
                .toList());
    }

    @Override
    public List<Locale> languages() {
        return Stream.of("ar", "de", "es", "fr", "it", "ja", "ko", "pt")
                .map(Locale::of)
                .toList();
    }

    @Override
    public List<Example> examples() {
        return List.of(ExampleBattery.PRODUCT);
    }

    /** Regulation (EU) 2023/1542, Article 77(3). */
    @Override
    public boolean requiresQrCode() {
        return true;
    }
}
