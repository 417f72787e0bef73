package com.jitrace.pack.wine;

import static com.jitrace.pack.wine.WineFields.STORE;
import static com.jitrace.pack.wine.WineFields.VINTAGE;

import com.jitrace.spi.Circumstances;
import com.jitrace.spi.Example;
import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.MessageBundle;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Report;
import com.jitrace.spi.Section;
import com.jitrace.spi.Values;
import com.jitrace.spi.packfile.JarPack;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Wines and spirits, with baijiu. The sources are in docs/customise/packs/wine.md. */
public final class WinePack extends JarPack {
    public WinePack() {
        super(WineFields.FILE);
    }

    @Override
    public String id() {
        return "wine";
    }

    @Override
    public String version() {
        return "1.0.0";
    }

    @Override
    public String name() {
        return "Wine and spirits";
    }

    @Override
    public Optional<MessageBundle> messages() {
        return Optional.of(new MessageBundle("com.jitrace.pack.wine.texts"));
    }

    @Override
    public List<Problem> checkTogether(Map<String, String> values) {
        return WineRules.problems(new Values(values));
    }

    @Override
    public List<Finding> checkStep(ProcessStep step, ItemContext item, Circumstances circumstances) {
        List<Finding> declaration =
                EuDeclaration.check(step, item.product().values()).stream().toList();
        return joined(joined(declaration, super.checkStep(step, item, circumstances)), WineRules.check(step, item));
    }

    @Override
    public List<Finding> reactTo(ProcessStep step, ItemContext item) {
        return WineRules.react(step, item);
    }

    @Override
    public List<Finding> verdictReasons(ItemContext item, Circumstances circumstances) {
        return joined(super.verdictReasons(item, circumstances), WineDisplay.reasons(item));
    }

    @Override
    public List<Section> consumerSections(ItemContext item) {
        return WineDisplay.sections(item);
    }

    @Override
    public List<Phrase> labelLines(ItemContext item) {
        return WineDisplay.labelLines(item.product().values());
    }

    @Override
    public List<Report> reports() {
        return List.of(CellarReport.REPORT);
    }

    @Override
    public List<List<Phrase>> reportRows(String reportId, ProcessStep step, ItemContext item, Report.Goods goods) {
        return CellarReport.rows(step, item, goods);
    }

    @Override
    public List<Section> electronicLabel(ItemContext item) {
        return EuDeclaration.electronicLabel(item.product().values());
    }

    @Override
    public Optional<String> labelVintage(ItemContext item) {
        return item.product().values().text(VINTAGE);
    }

    @Override
    public List<Locale> languages() {
        return Stream.of("ar", "de", "es", "fr", "it", "ja", "ko", "nl", "pt")
                .map(Locale::forLanguageTag)
                .toList();
    }

    @Override
    public List<Example> examples() {
        return List.of(riesling(), baijiu());
    }

    private static Example riesling() {
        Values product = new Values(Map.ofEntries(
                Map.entry("kind", "white"),
                Map.entry("alcohol", "12"),
                Map.entry("volume", "750"),
                Map.entry("vintage", "2025"),
                Map.entry("appellation", "Mosel"),
                Map.entry("grapes", "Riesling"),
                Map.entry("sulphites", "yes"),
                Map.entry("bottler", "Example Estate, Trier"),
                Map.entry("ingredients", "grapes, sucrose, E353, sulphites"),
                Map.entry("energy-kj", "301"),
                Map.entry("energy-kcal", "72"),
                Map.entry("fat", "0"),
                Map.entry("saturates", "0"),
                Map.entry("carbohydrate", "1.2"),
                Map.entry("sugars", "0.5"),
                Map.entry("protein", "0"),
                Map.entry("salt", "0"),
                Map.entry("drink-until", "2035")));
        return new Example(
                "Mosel Riesling 2025",
                product,
                new Values(Map.of("vessel", "Fuder 12")),
                List.of(new Example.Step(STORE, new Values(Map.of("temperature", "12", "hours", "6")))));
    }

    private static Example baijiu() {
        Values product = new Values(Map.ofEntries(
                Map.entry("kind", "spirit"),
                Map.entry("alcohol", "52"),
                Map.entry("volume", "500"),
                Map.entry("ingredients", "水、高粱、小麦"),
                Map.entry("aroma", "strong"),
                Map.entry("process", "solid"),
                Map.entry("standard", "GB/T 10781.1"),
                Map.entry("licence", "SC00000000000000")));
        return new Example(
                "Strong-aroma baijiu 浓香型白酒", product, new Values(Map.of("vessel", "18", "markets", "CN")), List.of());
    }
}
