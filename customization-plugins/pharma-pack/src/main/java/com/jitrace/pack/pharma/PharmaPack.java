package com.jitrace.pack.pharma;

import static com.jitrace.pack.pharma.PharmaFields.LOG;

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

/** Medicines for human use. The sources are in docs/customise/packs/pharma.md. */
public final class PharmaPack extends JarPack {
    public PharmaPack() {
        super(PharmaFields.FILE);
    }

    @Override
    public String id() {
        return "pharma";
    }

    @Override
    public String version() {
        return "1.0.0";
    }

    @Override
    public String name() {
        return "Pharmaceuticals";
    }

    @Override
    public Optional<MessageBundle> messages() {
        return Optional.of(new MessageBundle("com.jitrace.pack.pharma.texts"));
    }

    @Override
    public List<Problem> checkTogether(Map<String, String> values) {
        return PharmaRules.problems(new Values(values));
    }

    @Override
    public List<Finding> checkStep(ProcessStep step, ItemContext item, Circumstances circumstances) {
        List<Finding> byFile = super.checkStep(step, item, circumstances);
        return joined(byFile, PharmaRules.check(step, item, byFile));
    }

    @Override
    public List<Finding> reactTo(ProcessStep step, ItemContext item) {
        return PharmaRules.react(step, item);
    }

    @Override
    public List<Finding> verdictReasons(ItemContext item, Circumstances circumstances) {
        return joined(
                super.verdictReasons(item, circumstances), PharmaDisplay.reasons(item), "pharma.verdict.prescription");
    }

    @Override
    public List<Section> consumerSections(ItemContext item) {
        return PharmaDisplay.sections(item);
    }

    @Override
    public List<Phrase> labelLines(ItemContext item) {
        return PharmaDisplay.labelLines(item.product().values());
    }

    @Override
    public List<Report> reports() {
        return List.of(DrugShipmentReport.REPORT);
    }

    @Override
    public List<List<Phrase>> reportRows(String reportId, ProcessStep step, ItemContext item, Report.Goods goods) {
        return DrugShipmentReport.rows(step, item, goods);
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
                Map.entry("substance", "Insulin human"),
                Map.entry("strength", "100 IU/ml"),
                Map.entry("form", "injection"),
                Map.entry("pack-size", "1 × 10 ml"),
                Map.entry("prescription", "yes"),
                Map.entry("national-number", "PZN 00000000"),
                Map.entry("authorisation", "EU/0/00/000/001"),
                Map.entry("holder", "Example Pharma GmbH"),
                Map.entry("storage-min", "2"),
                Map.entry("storage-max", "8"),
                Map.entry("leaflet", "https://pharma.example/insulin")));
        Values lot = new Values(Map.of("site", "Example Pharma GmbH, Marburg", "certificate", "QP-0412"));
        return List.of(new Example(
                "Insulin 100 IU/ml, vial",
                product,
                lot,
                List.of(new Example.Step(LOG, new Values(Map.of("lowest", "3.5", "highest", "6.1"))))));
    }
}
