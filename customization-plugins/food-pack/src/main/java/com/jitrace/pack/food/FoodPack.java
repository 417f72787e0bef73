package com.jitrace.pack.food;

import static com.jitrace.pack.food.FoodFields.COOL;
import static com.jitrace.pack.food.FoodFields.MEASURE;
import static com.jitrace.pack.food.FoodFields.TEMPERATURE;

import com.jitrace.spi.BusinessStep;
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

/** Food and its cold chain. The sources are in docs/customise/packs/food.md. */
public final class FoodPack extends JarPack {
    public FoodPack() {
        super(FoodFields.FILE);
    }

    @Override
    public String id() {
        return "food";
    }

    @Override
    public String version() {
        return "1.0.0";
    }

    @Override
    public String name() {
        return "Food and cold chain";
    }

    @Override
    public Optional<MessageBundle> messages() {
        return Optional.of(new MessageBundle("com.jitrace.pack.food.texts"));
    }

    @Override
    public List<Problem> checkTogether(Map<String, String> values) {
        return FoodRules.problems(new Values(values));
    }

    @Override
    public List<Finding> checkStep(ProcessStep step, ItemContext item, Circumstances circumstances) {
        return joined(super.checkStep(step, item, circumstances), FoodRules.check(step, item));
    }

    @Override
    public List<Finding> reactTo(ProcessStep step, ItemContext item) {
        return FoodRules.react(step, item);
    }

    @Override
    public List<Finding> verdictReasons(ItemContext item, Circumstances circumstances) {
        return joined(super.verdictReasons(item, circumstances), FoodDisplay.reasons(item), "food.verdict.allergens");
    }

    @Override
    public List<Section> consumerSections(ItemContext item) {
        return FoodDisplay.sections(item);
    }

    @Override
    public List<Phrase> labelLines(ItemContext item) {
        return FoodDisplay.labelLines(item.product().values());
    }

    @Override
    public List<Report> reports() {
        return List.of(FoodTraceabilityReport.REPORT);
    }

    @Override
    public List<List<Phrase>> reportRows(String reportId, ProcessStep step, ItemContext item, Report.Goods goods) {
        return FoodTraceabilityReport.rows(step, item, goods);
    }

    @Override
    public List<Locale> languages() {
        return Stream.of("ar", "de", "es", "fr", "it", "ja", "ko", "pt")
                .map(Locale::of)
                .toList();
    }

    @Override
    public List<Example> examples() {
        Values product = new Values(Map.ofEntries(
                Map.entry("category", "finfish"),
                Map.entry("ingredients", "Atlantic salmon (Salmo salar), water glaze"),
                Map.entry("allergens", "Fish"),
                Map.entry("net-quantity", "400 g"),
                Map.entry("origin", "Farmed in Norway"),
                Map.entry("licence", "NO X-000"),
                Map.entry("storage-min", "-30"),
                Map.entry("storage-max", "-18")));
        Values lot =
                new Values(Map.of("lot-source", "https://seafood.example/plants/1", "harvest-area", "Hardangerfjord"));
        return List.of(new Example(
                "Frozen salmon fillets",
                product,
                lot,
                List.of(reading(COOL, "-24"), reading(MEASURE, "-20.5"), reading(MEASURE, "-22"))));
    }

    private static Example.Step reading(BusinessStep step, String celsius) {
        return new Example.Step(step, new Values(Map.of(TEMPERATURE.id(), celsius)));
    }
}
