package com.jitrace.pack.parts;

import static com.jitrace.pack.parts.PartsFields.TEST;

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

/** Automotive and electronic parts. The sources are in docs/customise/packs/parts.md. */
public final class PartsPack extends JarPack {
    public PartsPack() {
        super(PartsFields.FILE);
    }

    @Override
    public String id() {
        return "parts";
    }

    @Override
    public String version() {
        return "1.0.0";
    }

    @Override
    public String name() {
        return "Automotive and electronic parts";
    }

    @Override
    public Optional<MessageBundle> messages() {
        return Optional.of(new MessageBundle("com.jitrace.pack.parts.texts"));
    }

    @Override
    public List<Problem> checkTogether(Map<String, String> values) {
        return PartsIndustryRules.problems(new Values(values));
    }

    @Override
    public List<Finding> checkStep(ProcessStep step, ItemContext item, Circumstances circumstances) {
        ItemContext counted = PartUseObjections.withoutPartnersClearings(item);
        return joined(
                super.checkStep(step, counted, circumstances), PartsIndustryRules.check(step, item), "parts.untested");
    }

    @Override
    public List<Finding> reactTo(ProcessStep step, ItemContext item) {
        return PartsIndustryRules.react(step, item);
    }

    @Override
    public List<Finding> verdictReasons(ItemContext item, Circumstances circumstances) {
        ItemContext counted = PartUseObjections.withoutPartnersClearings(item);
        return joined(super.verdictReasons(counted, circumstances), PartsDisplay.reasons(item));
    }

    @Override
    public List<Section> consumerSections(ItemContext item) {
        return PartsDisplay.sections(item);
    }

    @Override
    public List<Phrase> labelLines(ItemContext item) {
        return PartsDisplay.labelLines(item.product().values());
    }

    @Override
    public List<Report> reports() {
        return List.of(SuspectPartsReport.REPORT);
    }

    @Override
    public List<List<Phrase>> reportRows(String reportId, ProcessStep step, ItemContext item, Report.Goods goods) {
        return SuspectPartsReport.rows(step, item, goods);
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
                Map.entry("part-number", "BPS-2040"),
                Map.entry("revision", "C"),
                Map.entry("safety-class", "critical"),
                Map.entry("ppap-level", "3"),
                Map.entry("approval", "approved"),
                Map.entry("traceability-level", "3"),
                Map.entry("torque-min", "20"),
                Map.entry("torque-max", "30")));
        return List.of(new Example(
                "Brake pressure sensor",
                product,
                new Values(Map.of("heat", "H-77120")),
                List.of(new Example.Step(TEST, new Values(Map.of("result", "pass", "torque", "24.6"))))));
    }
}
