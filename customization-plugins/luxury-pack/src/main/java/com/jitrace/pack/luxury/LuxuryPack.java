package com.jitrace.pack.luxury;

import static com.jitrace.pack.luxury.LuxuryFields.APPRAISE;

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

/** Watches, jewellery, leather goods and fashion. The sources are in docs/customise/packs/luxury.md. */
public final class LuxuryPack extends JarPack {
    public LuxuryPack() {
        super(LuxuryFields.FILE);
    }

    @Override
    public String id() {
        return "luxury";
    }

    @Override
    public String version() {
        return "1.0.0";
    }

    @Override
    public String name() {
        return "Luxury goods";
    }

    @Override
    public Optional<MessageBundle> messages() {
        return Optional.of(new MessageBundle("com.jitrace.pack.luxury.texts"));
    }

    @Override
    public List<Problem> checkTogether(Map<String, String> values) {
        return LuxuryRules.problems(new Values(values));
    }

    @Override
    public List<Finding> checkStep(ProcessStep step, ItemContext item, Circumstances circumstances) {
        return joined(super.checkStep(step, item, circumstances), LuxuryRules.check(step, item));
    }

    @Override
    public List<Finding> reactTo(ProcessStep step, ItemContext item) {
        return LuxuryRules.react(step, item);
    }

    @Override
    public List<Finding> verdictReasons(ItemContext item, Circumstances circumstances) {
        return joined(super.verdictReasons(item, circumstances), LuxuryDisplay.reasons(item));
    }

    @Override
    public List<Section> consumerSections(ItemContext item) {
        return LuxuryDisplay.sections(item);
    }

    @Override
    public List<Phrase> labelLines(ItemContext item) {
        return LuxuryDisplay.labelLines(item.product().values());
    }

    @Override
    public List<Report> reports() {
        return List.of(RepairAndAppraisalReport.REPORT);
    }

    @Override
    public List<List<Phrase>> reportRows(String reportId, ProcessStep step, ItemContext item, Report.Goods goods) {
        return RepairAndAppraisalReport.rows(step, item, goods);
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
                Map.entry("category", "watch"),
                Map.entry("reference", "AW-38"),
                Map.entry("materials", "Steel, sapphire crystal, alligator strap"),
                Map.entry("size", "38 mm"),
                Map.entry("atelier", "Example Atelier, Besançon"),
                Map.entry("edition", "250"),
                Map.entry("care", "Keep the strap dry and the watch away from magnets."),
                Map.entry("species", "Alligator mississippiensis"),
                Map.entry("appendix", "II"),
                Map.entry("warranty-months", "24"),
                Map.entry("service-months", "60")));
        return List.of(new Example(
                "Automatic watch 38",
                product,
                new Values(Map.of("material-permit", "EXAMPLE-0001")),
                List.of(new Example.Step(APPRAISE, new Values(Map.of("condition", "new"))))));
    }
}
